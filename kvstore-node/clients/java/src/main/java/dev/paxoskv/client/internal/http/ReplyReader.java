package dev.paxoskv.client.internal.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.TreeMap;

/** Parses the head of an HTTP/1.1 response. */
final class ReplyReader {
    private static final String VERSION = "HTTP/1.1";
    private static final int STATUS_END = "HTTP/1.1 200".length();
    private static final int CONTINUE = 100;
    private static final int OK = 200;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;

    private ReplyReader() {}

    /** Reads from after the first line up to the body, and skips interim responses. */
    static HttpReply read(String method, String firstLine, InputStream in, HttpBody.Connection connection)
            throws IOException {
        String line = firstLine;
        while (status(line) < OK) {
            var _ = headers(in);
            line = HttpBody.line(in);
        }
        int status = status(line);
        Map<String, String> headers = headers(in);
        boolean kept = line.startsWith(VERSION) && !"close".equalsIgnoreCase(headers.get("Connection"));
        boolean empty = status == NO_CONTENT || status == NOT_MODIFIED || method.equals("HEAD");
        return new HttpReply(
                status, headers, new HttpBody(in, empty ? Map.of("Content-Length", "0") : headers, connection, kept));
    }

    private static int status(String line) throws IOException {
        try {
            if (line.startsWith("HTTP/1.") && line.length() >= STATUS_END) {
                int status = Integer.parseInt(line, VERSION.length() + 1, STATUS_END, 10);
                if (status >= CONTINUE) {
                    return status;
                }
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IOException("the answer is not HTTP/1.1; check the port, and whether the node needs https://");
    }

    private static Map<String, String> headers(InputStream in) throws IOException {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        int left = HttpBody.MAX_LINE;
        for (String line = HttpBody.line(in); !line.isEmpty(); line = HttpBody.line(in)) {
            left -= line.length();
            int colon = line.indexOf(':');
            if (colon < 0 || left < 0) {
                throw new IOException("the answer has invalid headers");
            }
            headers.putIfAbsent(
                    line.substring(0, colon), line.substring(colon + 1).strip());
        }
        return headers;
    }
}
