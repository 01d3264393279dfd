package dev.paxoskv.node.cli.location;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** The content of an object. A broken download is an {@link IOException}, so that it never looks like a short object. */
final class ObjectDownload extends InputStream {
    private final ResponseInputStream<GetObjectResponse> content;
    private long received;

    ObjectDownload(ResponseInputStream<GetObjectResponse> content) {
        this.content = content;
    }

    /** Returns the entity tag of the object; null if the service sent none. */
    @Nullable String tag() {
        return content.response().eTag();
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count;
        try {
            count = content.read(bytes, offset, length);
        } catch (IOException | SdkException e) {
            throw new IOException("the download broke after " + received + " bytes: " + e.getMessage(), e);
        }
        Long expected = content.response().contentLength();
        if (count < 0 && expected != null && received < expected) {
            throw new IOException("the download broke after " + received + " of " + expected + " bytes");
        }
        received += Math.max(0, count);
        return count;
    }

    /** Does not read the rest first, which may be long. The connection of a complete download is kept for the next. */
    @Override
    public void close() {
        Long expected = content.response().contentLength();
        if (expected == null || received < expected) {
            content.abort();
            return;
        }
        try {
            content.close();
        } catch (IOException | SdkException _) {
            // all data has arrived
        }
    }
}
