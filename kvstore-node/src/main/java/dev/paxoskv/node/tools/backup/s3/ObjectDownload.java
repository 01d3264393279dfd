package dev.paxoskv.node.tools.backup.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * The content of an object. It arrives in blocks, each with the deadline and the retries of a request. After a broken
 * connection, it continues with a range request. A failure is an {@link IOException}, and never looks like a short object.
 */
final class ObjectDownload extends InputStream {
    private static final int BLOCK_BYTES = 256 << 10;

    private final BucketObject object;
    private final Bucket s3;
    private Block block;

    /**
     * The result of an attempt. Attempts share no other state, because one that has timed out may still run.
     *
     * @param first the response with which the download began
     * @param end the offset after its bytes
     * @param rest the open connection, until an attempt takes it
     */
    private record Block(
            GetObjectResponse first,
            ByteBuffer bytes,
            long end,
            boolean isLast,
            AtomicReference<@Nullable ResponseInputStream<GetObjectResponse>> rest) {}

    /** Throws {@link NoSuchFileException} if the object is missing. */
    ObjectDownload(BucketObject object, Bucket s3) throws IOException {
        this.object = object;
        this.s3 = s3;
        block = s3.call(BLOCK_BYTES, client -> {
            ResponseInputStream<GetObjectResponse> content = get(client, null);
            return receive(content.response(), content, 0, 0);
        });
    }

    /** Returns the entity tag of the object; null if the service sent none. */
    @Nullable String tag() {
        return block.first().eTag();
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        while (length > 0 && !block.bytes().hasRemaining()) {
            if (block.isLast()) {
                return -1;
            }
            Block before = block;
            block = s3.call(BLOCK_BYTES, client -> next(client, before));
        }
        int count = Math.min(length, block.bytes().remaining());
        block.bytes().get(bytes, offset, count);
        return count;
    }

    private Block next(S3Client client, Block before) throws IOException {
        ResponseInputStream<GetObjectResponse> open = before.rest().getAndSet(null);
        if (open != null) {
            return receive(before.first(), open, before.end(), 0);
        }
        ResponseInputStream<GetObjectResponse> rest = get(client, "bytes=" + before.end() + "-");
        if (!Objects.equals(rest.response().eTag(), before.first().eTag())) {
            rest.abort();
            throw new FileSystemException(object.toString(), null, "the object was replaced during the download");
        }
        boolean ignoredRange = rest.response().contentRange() == null;
        return receive(before.first(), rest, before.end(), ignoredRange ? before.end() : 0);
    }

    private ResponseInputStream<GetObjectResponse> get(S3Client client, @Nullable String range) throws IOException {
        return Bucket.ifFound(() -> client.getObject(request ->
                        request.bucket(object.bucket()).key(object.key()).range(range)))
                .orElseThrow(() -> new NoSuchFileException(object.toString()));
    }

    private static Block receive(
            GetObjectResponse first, ResponseInputStream<GetObjectResponse> content, long offset, long skip)
            throws IOException {
        long left = Objects.requireNonNullElse(first.contentLength(), Long.MAX_VALUE) - offset;
        byte[] bytes = new byte[(int) Math.min(BLOCK_BYTES, left)];
        try {
            content.skipNBytes(skip);
            int count = content.readNBytes(bytes, 0, bytes.length);
            if (count < bytes.length && first.contentLength() != null) {
                throw new IOException("the connection was closed");
            }
            boolean isLast = count == left || count < bytes.length;
            if (isLast) {
                content.close(); // keeps the connection for the next request
            }
            AtomicReference<@Nullable ResponseInputStream<GetObjectResponse>> rest = new AtomicReference<>();
            rest.set(isLast ? null : content);
            return new Block(first, ByteBuffer.wrap(bytes, 0, count), offset + count, isLast, rest);
        } catch (IOException | SdkException e) {
            content.abort();
            throw new IOException("the download broke after " + offset + " bytes: " + e.getMessage(), e);
        }
    }

    /** Does not read the rest first, which may be long. */
    @Override
    public void close() {
        ResponseInputStream<GetObjectResponse> open = block.rest().getAndSet(null);
        if (open != null) {
            open.abort();
        }
    }
}
