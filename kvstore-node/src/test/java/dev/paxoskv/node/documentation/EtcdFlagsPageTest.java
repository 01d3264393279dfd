package dev.paxoskv.node.documentation;

import dev.paxoskv.node.main.etcd.FlagRows;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Generates the reference of etcd's flags from the table that {@code paxoskv etcd} uses. */
class EtcdFlagsPageTest {

    @Test
    void pageIsCurrent() throws IOException {
        PageTemplate page = new PageTemplate();
        for (FlagRows.Row row : FlagRows.all()) {
            page.add(
                    row.group() + "." + row.options().getFirst(),
                    PageTemplate.code(row.options().stream()),
                    row.effect());
        }
        page.assertCurrent("etcd-flags.md", "FlagTable.java");
    }
}
