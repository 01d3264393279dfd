package dev.paxoskv.node.cli.location;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A snapshot in an S3 bucket. */
record BucketObject(String bucket, String key) implements SnapshotLocation {
    private static final int NOT_FOUND = 404;

    @Override
    public boolean exists() throws IOException {
        try (Bucket s3 = Bucket.open()) {
            return s3.call(client -> {
                try {
                    var _ = client.headObject(request -> request.bucket(bucket).key(key));
                    return true;
                } catch (S3Exception e) {
                    if (e.statusCode() == NOT_FOUND) {
                        return false;
                    }
                    throw e;
                }
            });
        }
    }

    @Override
    public SnapshotOutput write(boolean parents) {
        return new ObjectUpload(this, Bucket.open());
    }

    @Override
    public InputStream read() throws IOException {
        Bucket s3 = Bucket.open();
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
        return s3.call(client -> {
            try {
                return new ObjectDownload(
                        client.getObject(request -> request.bucket(bucket).key(key)));
            } catch (S3Exception e) {
                if (e.statusCode() == NOT_FOUND) {
                    throw new NoSuchFileException(toString());
                }
                throw e;
            }
        });
    }

    @Override
    public void delete() throws IOException {
        try (Bucket s3 = Bucket.open()) {
            delete(s3);
        }
    }

    void delete(Bucket s3) throws IOException {
        var _ = s3.call(
                client -> client.deleteObject(request -> request.bucket(bucket).key(key)));
    }

    /** Buckets keep and charge for the parts of uploads that were never completed. */
    @Override
    public void deleteParts() throws IOException {
        try (Bucket s3 = Bucket.open()) {
            for (MultipartUpload upload : s3.call(client -> client.listMultipartUploads(
                            request -> request.bucket(bucket).prefix(key))
                    .uploads())) {
                if (upload.key().equals(key)) {
                    var _ = s3.call(client -> client.abortMultipartUpload(
                            request -> request.bucket(bucket).key(key).uploadId(upload.uploadId())));
                }
            }
        }
    }

    @Override
    public String toString() {
        return "s3://" + bucket + "/" + key;
    }
}
