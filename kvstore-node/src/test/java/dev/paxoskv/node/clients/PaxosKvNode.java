package dev.paxoskv.node.clients;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;

/** An empty node on free ports. */
final class PaxosKvNode implements AutoCloseable {

    private final Process process;
    final String url;

    PaxosKvNode(String program) {
        try {
            process = new ProcessBuilder(program, "node", "--ephemeral")
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String ready = process.inputReader().readLine();
            if (ready == null) {
                throw new IOException("the node did not start; see its log");
            }
            url = new ObjectMapper().readTree(ready).path("http").asText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
