package dev.paxoskv.node.cli.context;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Contexts;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv context list}. */
@Command(
        name = "list",
        description = "List all contexts.",
        footer = {
            "",
            "Examples:",
            "  paxoskv context list",
            "  paxoskv context list -o wide   # with users and TLS files"
        })
public final class ContextListCommand implements Callable<Integer> {
    private final Console console;
    private final Contexts contexts = Contexts.ofUser();

    @Mixin
    private Output output = new Output();

    ContextListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        contexts.check(console);
        output.print(console, table(), this::json);
        return ExitCode.OK;
    }

    private boolean isCurrent(String name) {
        return name.equals(contexts.current());
    }

    private TextTable table() {
        TextTable table = new TextTable("NAME", "CURRENT", "ENDPOINTS", "USER", "CACERT", "CERT", "KEY")
                .onlyWide("USER", "CACERT", "CERT", "KEY");
        for (String name : contexts.names()) {
            Map<String, String> settings = contexts.printable(name);
            table.add(
                    name,
                    isCurrent(name) ? "yes" : "no",
                    settings.getOrDefault("endpoints", "-"),
                    settings.getOrDefault("user", "-"),
                    settings.getOrDefault("cacert", "-"),
                    settings.getOrDefault("cert", "-"),
                    settings.getOrDefault("key", "-"));
        }
        return table;
    }

    private JsonNode json() {
        ArrayNode all = OutputJson.object().arrayNode();
        for (String name : contexts.names()) {
            ObjectNode context = all.addObject().put("name", name).put("current", isCurrent(name));
            contexts.printable(name).forEach(context::put);
        }
        return all;
    }
}
