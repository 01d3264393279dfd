package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import org.apache.commons.io.input.CloseShieldInputStream;

/** The location {@code -}: standard input for a reader, and standard output for a writer. Both stay open. */
record StandardStreams(InputStream in, PrintStream out) implements SnapshotLocation {
    @Override
    public boolean exists() {
        return true;
    }

    @Override
    public boolean isStream() {
        return true;
    }

    @Override
    public boolean isStandardOutput() {
        return true;
    }

    @Override
    public SnapshotOutput write(boolean parents) {
        return new StreamOutput(new OutputStream() {
            @Override
            public void write(int single) throws IOException {
                write(new byte[] {(byte) single}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                if (out.checkError()) { // which also flushes
                    throw new IOException("the output is closed or full");
                }
            }
        });
    }

    @Override
    public InputStream read() {
        return CloseShieldInputStream.wrap(in);
    }

    @Override
    public void delete() throws IOException {
        throw new IOException("it is not a file");
    }

    @Override
    public void deleteParts() {}

    @Override
    public String toString() {
        return "standard input";
    }
}
