package dev.paxoskv.node.tools.backup.s3;

import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** Uploads a snapshot in parts, with the memory of one part. */
final class ObjectUpload extends SnapshotOutput {
    /** All parts except the last must have the same size for some services. 10,000 parts are allowed: 156 GiB. */
    static final int PART_BYTES = 16 << 20;

    private static final int MAX_PARTS = 10_000;

    /** A service may take minutes to join the parts. It gets the time for a transfer of this size. */
    private static final long JOIN_BYTES = 16L * PART_BYTES;

    /** The metadata by which an upload recognizes its object. */
    private static final String MARK = "upload";

    private final String mark = UUID.randomUUID().toString();
    private final BucketObject object;
    private final Bucket s3;
    private final byte[] buffer = new byte[PART_BYTES];
    private final List<CompletedPart> parts = new ArrayList<>();
    private int filled;
    private @Nullable String upload;

    ObjectUpload(BucketObject object, Bucket s3) {
        this.object = object;
        this.s3 = s3;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int done = 0;
        while (done < length) {
            if (filled == PART_BYTES) {
                sendPart();
            }
            int count = Math.min(length - done, PART_BYTES - filled);
            System.arraycopy(bytes, offset + done, buffer, filled, count);
            filled += count;
            done += count;
        }
    }

    private void sendPart() throws IOException {
        if (parts.size() == MAX_PARTS) {
            throw new IOException("the snapshot is too large for one object in a bucket: save it to a file");
        }
        String id = uploadId();
        int number = parts.size() + 1;
        String tag = s3.call(
                filled,
                client -> client.uploadPart(
                                request -> request.bucket(object.bucket())
                                        .key(object.key())
                                        .uploadId(id)
                                        .partNumber(number)
                                        .contentMD5(md5(buffer, filled)),
                                body(buffer, filled))
                        .eTag());
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        filled = 0;
    }

    private String uploadId() throws IOException {
        String id = upload;
        if (id == null) {
            id = s3.call(client -> client.createMultipartUpload(request ->
                            request.bucket(object.bucket()).key(object.key()).metadata(Map.of(MARK, mark)))
                    .uploadId());
            upload = id;
        }
        return id;
    }

    /** Can be read again if a request is repeated. */
    static RequestBody body(byte[] buffer, int length) {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(buffer, 0, length), length, "application/octet-stream");
    }

    /**
     * Returns the Content-MD5 of the start of a buffer, with which the service rejects a damaged upload. Buckets with Object Lock
     * require it. It is null in a Java runtime without MD5, such as one in FIPS mode.
     */
    static @Nullable String md5(byte[] buffer, int length) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(buffer, 0, length);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException _) {
            return null;
        }
    }

    @Override
    public long length() {
        return (long) parts.size() * PART_BYTES + filled;
    }

    @Override
    public void restart() throws IOException {
        String id = upload;
        upload = null;
        parts.clear();
        filled = 0;
        if (id != null) {
            object.abort(s3, id);
        }
    }

    /**
     * An object can only be read when it has its name, and by then it has replaced the previous backup. Therefore it is
     * deleted only if the check proves that it is damaged.
     */
    @Override
    public void complete(@Nullable Check check) throws IOException {
        String tag = upload == null ? putWhole() : completeParts();
        if (check == null) {
            return;
        }
        String readTag = null;
        try (ObjectDownload written = object.open(s3)) {
            readTag = written.tag();
            check.of(written);
        } catch (LocationException difference) {
            throw discard(difference, tag, readTag);
        } catch (IOException unreadable) {
            String reason = unreadable instanceof NoSuchFileException ? "S3 does not find it" : unreadable.getMessage();
            throw new LocationException(object + " was uploaded, but could not be read back: " + reason
                    + ". It was not deleted; verify it with paxoskv snapshot status");
        }
    }

    /** Returns the entity tag of the object. */
    private @Nullable String putWhole() throws IOException {
        return s3.call(
                        filled,
                        client -> client.putObject(
                                request -> request.bucket(object.bucket())
                                        .key(object.key())
                                        .contentMD5(md5(buffer, filled)),
                                body(buffer, filled)))
                .eTag();
    }

    /** Returns the entity tag of the object. */
    private @Nullable String completeParts() throws IOException {
        sendPart();
        String id = uploadId();
        Optional<CompleteMultipartUploadResponse> joined = s3.call(
                JOIN_BYTES,
                client -> Bucket.ifFound(() -> client.completeMultipartUpload(request -> request.bucket(object.bucket())
                        .key(object.key())
                        .uploadId(id)
                        .multipartUpload(all -> all.parts(parts)))));
        upload = null;
        if (joined.isPresent()) {
            return joined.get().eTag();
        }
        // An attempt whose response was lost may have completed the upload.
        return object.head(s3)
                .filter(found -> found.metadata().containsValue(mark))
                .orElseThrow(() -> new IOException("S3 has discarded the parts of the upload"))
                .eTag();
    }

    /** Deletes an object that differs from the upload, unless it comes from another upload. Returns what to report. */
    private LocationException discard(
            LocationException difference, @Nullable String sentTag, @Nullable String readTag) {
        if (sentTag != null && readTag != null && !sentTag.replace("\"", "").equals(readTag.replace("\"", ""))) {
            return new LocationException(
                    object + " was uploaded, but S3 returned another version of it, which was not deleted;"
                            + " check whether another process writes to this key");
        }
        try {
            object.delete(s3);
            return difference;
        } catch (IOException e) {
            return new LocationException(
                    object + " differs from the data that was written, and could not be deleted: " + e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        try (s3) {
            restart();
        }
    }
}
