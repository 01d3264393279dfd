package dev.paxoskv.node.tools.backup.s3;

import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/**
 * Archives in an S3 bucket.
 *
 * @param prefix empty, or with a slash at its end
 */
public record BucketStore(Bucket s3, String bucket, String prefix) implements ArchiveStore {
    @Override
    public List<String> directories() throws IOException {
        return listing(
                prefix,
                page -> page.commonPrefixes().stream()
                        .map(CommonPrefix::prefix)
                        .map(name -> name.substring(prefix.length(), name.length() - 1)));
    }

    @Override
    public List<Item> list(String directory) throws IOException {
        String start = prefix + directory + "/";
        return listing(
                start,
                page -> page.contents().stream()
                        .map(object -> new Item(object.key().substring(start.length()), object.size())));
    }

    private <T> List<T> listing(String start, Function<ListObjectsV2Response, Stream<T>> items) throws IOException {
        List<T> all = new ArrayList<>();
        String token = null;
        do {
            ListObjectsV2Response page = page(start, token);
            items.apply(page).forEach(all::add);
            if (all.size() > MOST_FILES) {
                throw new IOException("s3://" + bucket + "/" + start + " has more than " + MOST_FILES + " objects");
            }
            token = page.nextContinuationToken();
        } while (token != null && !token.isEmpty());
        return all;
    }

    private ListObjectsV2Response page(String start, @Nullable String token) throws IOException {
        return s3.call(client -> client.listObjectsV2(
                request -> request.bucket(bucket).prefix(start).delimiter("/").continuationToken(token)));
    }

    private BucketObject object(String name) {
        return new BucketObject(bucket, prefix + name);
    }

    @Override
    public InputStream read(String name) throws IOException {
        return object(name).open(s3);
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        var _ = s3.call(
                content.length,
                client -> client.putObject(
                        request -> request.bucket(bucket)
                                .key(prefix + name)
                                .contentMD5(ObjectUpload.md5(content, content.length)),
                        ObjectUpload.body(content, content.length)));
    }

    /** Has a connection of its own, which the upload closes. */
    @Override
    public void write(String name, Content content) throws IOException {
        try (SnapshotOutput out = new ObjectUpload(object(name), s3.another())) {
            content.writeTo(out);
            out.complete(null);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        object(name).delete(s3);
    }

    @Override
    public void deleteUnfinished(String directory, Instant before) throws IOException {
        String start = prefix + directory + "/";
        for (MultipartUpload upload : s3.call(client -> client.listMultipartUploads(
                        request -> request.bucket(bucket).prefix(start))
                .uploads())) {
            if (upload.initiated() != null && upload.initiated().isBefore(before)) {
                new BucketObject(bucket, upload.key()).abort(s3, upload.uploadId());
            }
        }
    }

    @Override
    public void close() {
        s3.close();
    }

    @Override
    public String toString() {
        return "s3://" + bucket + "/" + prefix;
    }
}
