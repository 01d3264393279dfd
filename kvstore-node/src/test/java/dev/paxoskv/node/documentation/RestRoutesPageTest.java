package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.rest.openapi.Document;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the generated reference of the REST routes. */
class RestRoutesPageTest {

    @Test
    void pageIsCurrent() throws IOException {
        GeneratedPage.assertCurrent(
                "rest-routes.md", "kvstore-node/src/main/resources/META-INF/openapi.yaml", RestRoutesPage.render());
    }

    /** A route with an undeclared tag would be in no group. */
    @Test
    void pageHasEachRoute() {
        assertThat(RestRoutesPage.render().lines().toList())
                .containsAll(new Document()
                        .routes().stream().map(route -> "### " + route).toList());
    }

    @Test
    void escapesWhatTheSiteWouldInterpret() {
        assertThat(RestRoutesPage.markdown("<a> {{b}} `<` `{{<c}}`", Set.of()))
                .isEqualTo("&lt;a> <span v-pre>{{</span>b}} `<` <code v-pre>{{&lt;c}}</code>");
        assertThat(RestRoutesPage.row("`a|b`", "c\n\nd")).isEqualTo("| `a\\|b` | c d |");
    }

    @Test
    void joinsWrappedLinesButKeepsListsAndTables() {
        assertThat(RestRoutesPage.markdown("a\nb\n\n- c\n  d\n- e\n\n| f |\n|---|\n", Set.of()))
                .isEqualTo("a b\n\n- c d\n- e\n\n| f |\n|---|");
    }

    @Test
    void linksRoutesAndPages() {
        assertThat(RestRoutesPage.markdown("`GET /a/{id}`, `GET /b`, src-docs/glossary.md.", Set.of("GET /a/{id}")))
                .isEqualTo("[`GET /a/{id}`](#get-aid), `GET /b`, [Glossary](../glossary.md).");
    }
}
