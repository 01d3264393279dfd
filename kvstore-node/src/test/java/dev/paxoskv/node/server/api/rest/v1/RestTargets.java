package dev.paxoskv.node.server.api.rest.v1;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.wire.MemberWire;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.server.api.rest.request.JsonBody;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Fuzz targets for requests to the REST API: the request line, cursors and JSON. */
public final class RestTargets {
    private static final String TXN = """
            {"compare": [{"key": "color", "operator": "!=", "mod_revision": "2"}, {"key_base64": "/w==", "value": "1"}],
             "success": [{"put": {"key": "a", "value_base64": "/w==", "lease": "7f"}}, {"delete": {"start": "a", "end": "b"}}],
             "failure": [{"get": {"prefix": "c", "limit": 7, "keys_only": true}}]}""";

    private RestTargets() {}

    /** All targets. */
    public static List<FuzzTarget> all() {
        return List.of(
                target(
                        "request target",
                        input -> {
                            RequestTarget target = RequestTarget.of(new String(input, ISO_8859_1));
                            target.pathAfter("");
                            ListRequest.read(target);
                        },
                        "/api/v1/kv?prefix=a%2Fb&limit=10&keys_only",
                        "http://h:4000/api/v1/kv?start=%00&end=%ff&revision=7",
                        "/api/v1/kv?cursor=" + new ListCursor(7, new byte[] {1}, new byte[] {2}).encoded()),
                target("transaction", body -> TxnJson.parse(body, RequestSize.DEFAULT.operations()), TXN),
                target(
                        "JSON body",
                        input -> Parameters.memberId(
                                "member_id",
                                JsonBody.read(input, MemberWire.NewMember.class).memberId()),
                        "{\"name\": \"n1\", \"member_id\": \"00ff\"}"));
    }

    private static FuzzTarget target(String name, FuzzTarget.Parser parser, String... samples) {
        return new FuzzTarget(
                name,
                Stream.of(samples).map(sample -> sample.getBytes(UTF_8)).toList(),
                Set.of(ProblemException.class),
                parser);
    }
}
