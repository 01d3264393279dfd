package dev.paxoskv.node.api.rest.request;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.logging.Logger;

/**
 * Undoes the {@code Content-Encoding} of a body, so that readers get the value that the writer meant. That is an option,
 * because programs may rely on reading the bytes that they sent. A body that is not decoded is used as sent, with a warning.
 */
final class ContentCoding {
    private static final Logger LOG = Logger.getLogger(ContentCoding.class);
    private static final AtomicBoolean LOGGED = new AtomicBoolean();

    private ContentCoding() {}

    /** Returns the content of a body. Never unpacks more than the limit. */
    static byte[] decode(HttpServerRequest request, byte[] body, int limit) {
        if (body.length == 0 || !request.headers().contains(HttpHeaderNames.CONTENT_ENCODING)) {
            return body;
        }
        String coding = String.join(",", request.headers().getAll(HttpHeaderNames.CONTENT_ENCODING))
                .strip();
        if (coding.isEmpty() || coding.equalsIgnoreCase("identity")) {
            return body;
        }
        if (!ConfigProvider.getConfig()
                .getOptionalValue("decompress-bodies.enabled", Boolean.class)
                .orElse(false)) {
            warn(request, "the setting paxoskv.decompress-bodies is off");
            return body;
        }
        try (InputStream in = decoder(coding, new ByteArrayInputStream(body))) {
            byte[] content = in.readNBytes(limit + 1);
            if (content.length <= limit) {
                return content;
            }
            warn(request, "its content is larger than " + limit + " bytes");
        } catch (IOException _) {
            warn(request, "it is not valid gzip or deflate");
        }
        return body;
    }

    private static InputStream decoder(String coding, InputStream body) throws IOException {
        return switch (coding.toLowerCase(Locale.ROOT)) {
            case "gzip", "x-gzip" -> new GZIPInputStream(body);
            case "deflate" -> new Deflated(body);
            default -> throw new ZipException("unknown coding");
        };
    }

    private static void warn(HttpServerRequest request, String reason) {
        String text = "the Content-Encoding of the body is ignored, because " + reason;
        request.response().putHeader(HttpHeaderNames.WARNING, "299 - \"" + text + "\"");
        if (!LOGGED.getAndSet(true)) {
            LOG.warnf("request of %s: %s; further ones are not logged", request.remoteAddress(), text);
        }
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
