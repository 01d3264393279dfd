package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.s3.BucketObject;
import java.io.IOException;
import java.io.InputStream;

/** A snapshot in an S3 bucket. */
record BucketSnapshot(BucketObject object) implements SnapshotLocation {
    @Override
    public boolean exists() throws IOException {
        return object.exists();
    }

    @Override
    public SnapshotOutput write(boolean parents) {
        return object.write();
    }

    @Override
    public InputStream read() throws IOException {
        return object.read();
    }

    @Override
    public void delete() throws IOException {
        object.delete();
    }

    @Override
    public void deleteParts() throws IOException {
        object.deleteParts();
    }

    @Override
    public String toString() {
        return object.toString();
    }
}
