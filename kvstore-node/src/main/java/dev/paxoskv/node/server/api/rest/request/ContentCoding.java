package dev.paxoskv.node.server.api.rest.request;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;

/** Undoes the {@code Content-Encoding} of a body or rejects the body, so that readers get the value that the writer meant. */
final class ContentCoding {
    /** Some clients put the character set into this header. */
    private static final Set<String> NONE = Set.of("", "identity", "utf-8");

    private ContentCoding() {}

    /**
     * Returns the content of a body. Never unpacks more than the limit.
     *
     * @throws ProblemException if it cannot
     */
    static byte[] decode(HttpServerRequest request, byte[] body, int limit) {
        if (body.length == 0 || !request.headers().contains(HttpHeaderNames.CONTENT_ENCODING)) {
            return body;
        }
        String coding = String.join(",", request.headers().getAll(HttpHeaderNames.CONTENT_ENCODING))
                .strip()
                .toLowerCase(Locale.ROOT);
        if (NONE.contains(coding)) {
            return body;
        }
        try (InputStream in = decoder(coding, new ByteArrayInputStream(body))) {
            byte[] content = in.readNBytes(limit + 1);
            if (content.length > limit) {
                throw new ProblemException(Problem.bodyTooLarge(limit));
            }
            return content;
        } catch (IOException _) {
            throw Problem.invalid("invalid body: it does not have its Content-Encoding " + coding);
        }
    }

    private static InputStream decoder(String coding, InputStream body) throws IOException {
        return switch (coding) {
            case "gzip", "x-gzip" -> new GZIPInputStream(body);
            case "deflate" -> new Deflated(body);
            default ->
                throw new ProblemException(Problem.ofStatus(
                        415,
                        "cannot decode the Content-Encoding \"" + coding
                                + "\"; send the body with gzip, with deflate or"
                                + " uncompressed, or omit the header to store the compressed bytes"));
        };
    }

    /** Java reports data that needs a dictionary as empty. */
    private static final class Deflated extends InflaterInputStream {
        Deflated(InputStream body) {
            super(body);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = super.read(into, offset, length);
            if (inf.needsDictionary()) {
                throw new ZipException("missing dictionary");
            }
            return count;
        }
    }
}
