package dev.paxoskv.node.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The installed nginx in front of a node, over plain HTTP. */
final class Nginx implements AutoCloseable {
    private final int port = NodePorts.free(1).getFirst().http();
    private final Process process;

    Nginx(Path directory, Member node, String directives) throws IOException {
        this(directory, "http", node, directives);
    }

    Nginx(Path directory, String schemeOfNode, Member node, String directives) throws IOException {
        assumeTrue(Browser.program("nginx").isPresent(), "skipped: nginx is not installed");
        Files.writeString(directory.resolve("nginx.conf"), """
    daemon off; master_process off; pid nginx.pid;
    events {}
    http {
      access_log off;
      client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
      server { listen 127.0.0.1:%d; %s location / { proxy_pass %s://%s:%d; } }
    }
    """.formatted(
                        port,
                        directives,
                        schemeOfNode,
                        node.ports().host(),
                        node.ports().http()));
        process = new ProcessBuilder("nginx", "-p", directory.toString(), "-c", "nginx.conf", "-e", "stderr")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        // it writes this file after it has opened its port
        Await.until(
                "nginx listens",
                TestCluster.PATIENCE,
                () -> !process.isAlive() || Files.exists(directory.resolve("nginx.pid")));
    }

    String url(String view) {
        return "http://" + Browser.PROXY_HOST + ":" + port + "/ui/#/" + view;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
