package dev.paxoskv.node.cli.common;

import java.io.InputStream;
import java.util.function.LongConsumer;
import org.apache.commons.io.input.ProxyInputStream;

/** Reports how many bytes were read, for a progress bar. */
public final class CountedInput extends ProxyInputStream {
    private final LongConsumer progress;
    private long count;

    public CountedInput(InputStream in, LongConsumer progress) {
        super(in);
        this.progress = progress;
    }

    @Override
    protected void afterRead(int read) {
        count += Math.max(read, 0);
        progress.accept(count);
    }
}
