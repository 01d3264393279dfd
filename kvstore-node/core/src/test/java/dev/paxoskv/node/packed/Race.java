package dev.paxoskv.node.packed;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Runs a writer beside readers, in real threads. */
public final class Race {
    private Race() {}

    /** Repeats both until each side has run some times, or until a reader fails. The writer gets its round, counted from 1. */
    public static void run(int rounds, IntConsumer writer, Runnable reader) {
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger reads = new AtomicInteger();
        Runnable reading = () -> {
            while (!over.get()) {
                reader.run();
                reads.incrementAndGet();
            }
        };
        List<CompletableFuture<Void>> readers = Stream.generate(() ->
                        CompletableFuture.runAsync(reading, Thread.ofPlatform().daemon()::start))
                .limit(3)
                .toList();
        CompletableFuture<Object> failed = CompletableFuture.anyOf(readers.toArray(CompletableFuture[]::new));
        try {
            for (int round = 1;
                    Math.min(round, reads.get()) < rounds && !failed.isDone() && !Thread.interrupted();
                    round++) {
                writer.accept(round);
            }
        } finally {
            over.set(true);
        }
        readers.forEach(CompletableFuture::join);
    }
}
