package dev.paxoskv.node.tools.backup.s3;

import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/** An object in an S3 bucket. */
public record BucketObject(String bucket, String key) {
    public boolean exists() throws IOException {
        try (Bucket s3 = Bucket.open(bucket)) {
            return head(s3).isPresent();
        }
    }

    Optional<HeadObjectResponse> head(Bucket s3) throws IOException {
        return s3.call(client -> Bucket.ifFound(
                () -> client.headObject(request -> request.bucket(bucket).key(key))));
    }

    public SnapshotOutput write() {
        return new ObjectUpload(this, Bucket.open(bucket));
    }

    public InputStream read() throws IOException {
        Bucket s3 = Bucket.open(bucket);
        try {
            ObjectDownload content = open(s3);
            return new FilterInputStream(content) {
                @Override
                public void close() {
                    content.close();
                    s3.close();
                }
            };
        } catch (IOException e) {
            s3.close();
            throw e;
        }
    }

    ObjectDownload open(Bucket s3) throws IOException {
        return new ObjectDownload(this, s3);
    }

    /** Discards the parts of an upload, if they exist. */
    void abort(Bucket s3, String upload) throws IOException {
        var _ = s3.call(client -> Bucket.ifFound(() -> client.abortMultipartUpload(
                request -> request.bucket(bucket).key(key).uploadId(upload))));
    }

    public void delete() throws IOException {
        try (Bucket s3 = Bucket.open(bucket)) {
            delete(s3);
        }
    }

    /** Succeeds if the object is already gone, which Amazon answers with 204, and Google Cloud Storage with 404. */
    void delete(Bucket s3) throws IOException {
        var _ = s3.call(client -> Bucket.ifFound(
                () -> client.deleteObject(request -> request.bucket(bucket).key(key))));
    }

    /** Buckets keep and charge for the parts of uploads that were never completed. */
    public void deleteParts() throws IOException {
        try (Bucket s3 = Bucket.open(bucket)) {
            for (MultipartUpload upload : s3.call(client -> client.listMultipartUploads(
                            request -> request.bucket(bucket).prefix(key))
                    .uploads())) {
                if (upload.key().equals(key)) {
                    abort(s3, upload.uploadId());
                }
            }
        }
    }

    @Override
    public String toString() {
        return "s3://" + bucket + "/" + key;
    }
}
