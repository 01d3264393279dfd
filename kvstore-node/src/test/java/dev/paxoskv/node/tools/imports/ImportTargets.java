package dev.paxoskv.node.tools.imports;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.platform.input.InvalidTextException;
import dev.paxoskv.node.platform.input.TextReader;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Set;

/** Fuzz targets for the files of {@code paxoskv import}. */
public final class ImportTargets {
    private static final String LINES = """
        {"key":"a","value":"one"}
        {"key_base64":"/w==","value_base64":"AA=="}
        {"end":true,"keys":2}
        """;
    private static final String CONSUL = """
        [{"key":"a/","flags":0,"value":""},{"key":"a/b","flags":7,"value":"b25l"}]
        """;
    private static final String ETCD = """
        {"header":{"revision":3},"kvs":[{"key":"YQ==","mod_revision":2,"value":"b25l","lease":5},{"key":"Yg=="}],"count":2}
        """;

    private ImportTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        return List.of(
                target("import file", new ExportReader.Options(null, 0, false, ExportReader.Leased.INCLUDE)),
                target("import file, resumed", new ExportReader.Options(null, 1, true, ExportReader.Leased.SKIP)));
    }

    private static FuzzTarget target(String name, ExportReader.Options options) {
        return new FuzzTarget(
                name,
                List.of(LINES.getBytes(UTF_8), LINES.getBytes(UTF_16), CONSUL.getBytes(UTF_8), ETCD.getBytes(UTF_8)),
                Set.of(InvalidExportException.class, InvalidTextException.class),
                input -> ExportReader.read(
                        new TextReader(new ByteArrayInputStream(input), name), name, options, (_, _) -> {}));
    }
}
