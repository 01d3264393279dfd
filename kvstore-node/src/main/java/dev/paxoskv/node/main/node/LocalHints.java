package dev.paxoskv.node.main.node;

import dev.paxoskv.node.shell.ShellWord;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Examples to try next, as lines to copy. */
final class LocalHints {
    private final List<LocalNode> nodes;
    private final String scheme;

    /** The options of curl, paxoskv and etcdctl for a secure cluster, with a leading space. */
    private final String secured;

    LocalHints(List<LocalNode> nodes, @Nullable LocalTls tls) {
        this.nodes = nodes;
        scheme = tls == null ? "http" : "https";
        secured = tls == null ? "" : " " + tls.clientOptions();
    }

    String text(Path data, boolean detached) {
        String first = url(LocalNode.httpAddress(0));
        String last = url(LocalNode.httpAddress(nodes.getLast().index()));
        String grpc = secured.isEmpty() ? LocalNode.grpcAddress(0) : url(LocalNode.grpcAddress(0));
        return """
            Console: {first}/ui/
            {count} up; data and logs in {data}

            Try{where}:
              curl{secured} -X PUT --data-binary 'hello' {first}/api/v1/kv/greeting
              {paxoskv} get greeting{secured} --endpoints {last}
              {paxoskv} status --cluster{secured} --endpoints {first}

            Endpoint for etcd's clients: {grpc}
            API browser: {first}/q/swagger-ui   Metrics: {first}/q/metrics
            {stop}\
            """.replace("{count}", nodes.size() == 1 ? "1 node is" : nodes.size() + " nodes are")
                .replace("{where}", NodeJvm.installedProgram().isPresent() ? "" : " (from the top of the repository)")
                .replace("{paxoskv}", program())
                .replace("{data}", data.toString())
                .replace("{secured}", secured)
                .replace("{first}", first)
                .replace("{last}", last)
                .replace("{grpc}", grpc)
                .replace("{stop}", detached ? "Stop with: " + stopCommand(data) : "Stop with Ctrl-C.");
    }

    /** Returns the command that stops the cluster in this directory. */
    static String stopCommand(Path data) {
        return (NodeJvm.installedProgram().isPresent() ? program() + " local --stop" : "deploy/local/down") + " --data "
                + ShellWord.of(data);
    }

    private static String program() {
        return NodeJvm.installedProgram().map(ShellWord::of).orElse("deploy/local/paxoskv");
    }

    private String url(String address) {
        return scheme + "://" + address;
    }
}
