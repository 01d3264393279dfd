package dev.paxoskv.node.cli.node;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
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
        String http = nodes.stream()
                .map(node -> url(LocalNode.httpAddress(node.index())))
                .collect(Collectors.joining(","));
        String grpc = nodes.stream()
                .map(node -> secured.isEmpty()
                        ? LocalNode.grpcAddress(node.index())
                        : url(LocalNode.grpcAddress(node.index())))
                .collect(Collectors.joining(","));
        return """
            Console: {first}/ui/
            {count} up; data and logs in {data}

            Try{where}:
              curl{secured} -X PUT --data-binary 'hello' {first}/api/v1/kv/greeting
              curl{secured} {last}/api/v1/kv/greeting
              curl{secured} '{first}/api/v1/kv?prefix=gr'
              {paxoskv} --help
              {paxoskv} status{secured} --endpoints {http}
              ETCDCTL_API=3 etcdctl{secured} --endpoints {grpc} put color blue
              ETCDCTL_API=3 etcdctl{secured} --endpoints {grpc} get color

            API browser: {first}/q/swagger-ui   Metrics: {first}/q/metrics
            {stop}\
            """.replace("{count}", nodes.size() == 1 ? "1 node is" : nodes.size() + " nodes are")
                .replace("{where}", NodeJvm.installedProgram().isPresent() ? "" : " (from the top of the repository)")
                .replace("{paxoskv}", program())
                .replace("{data}", data.toString())
                .replace("{secured}", secured)
                .replace("{first}", first)
                .replace("{last}", last)
                .replace("{http}", http)
                .replace("{grpc}", grpc)
                .replace("{stop}", detached ? "Stop with: " + stopCommand(data) : "Stop with Ctrl-C.");
    }

    /** Returns the command that stops the cluster in this directory. */
    static String stopCommand(Path data) {
        return (NodeJvm.installedProgram().isPresent() ? program() + " local --stop" : "deploy/local/down") + " --data "
                + quoted(data);
    }

    private static String program() {
        return NodeJvm.installedProgram().map(LocalHints::quoted).orElse("deploy/local/paxoskv");
    }

    /** Returns a path as one word of a shell command. */
    static String quoted(Path path) {
        String text = path.toString();
        return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private String url(String address) {
        return scheme + "://" + address;
    }
}
