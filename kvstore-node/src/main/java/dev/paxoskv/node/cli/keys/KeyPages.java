package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.KeyPage;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists keys page by page at one revision, so that memory use does not grow with the store. */
final class KeyPages {
    private static final int PAGE = 1000;

    private KeyPages() {}

    /**
     * Reads the pages.
     *
     * @param query how to read the first page; its cursor fixes the revision of the following pages
     * @param limit the maximum number of keys to read
     * @param item receives a key, and returns whether to continue
     */
    static void read(
            Console console,
            RestClient client,
            Call query,
            @Nullable String prefix,
            boolean keysOnly,
            long limit,
            Predicate<Received<Entry>> item) {
        BiFunction<Call, Long, Received<KeyPage>> pages = (call, most) -> Received.of(
                client.send(KeyCalls.keysOnly(KeyCalls.below(call, prefix, null), keysOnly)
                        .with("limit", Math.min(most, PAGE))),
                KeyPage.class);
        long left = limit;
        Received<KeyPage> page = pages.apply(query, left);
        while (true) {
            List<Received<Entry>> items = page.each(KeyPage::items);
            left -= items.size();
            long most = left;
            String cursor = Objects.requireNonNullElse(page.value().cursor(), "");
            Supplier<Received<KeyPage>> next = cursor.isEmpty() || left <= 0
                    ? null
                    : ahead(() -> pages.apply(KeyCalls.LIST.with("cursor", cursor), most));
            boolean wanted = true;
            try (Console.Batch _ = console.batch()) {
                for (Received<Entry> each : items) {
                    wanted = item.test(each);
                }
            }
            if (next == null || !wanted) {
                return;
            }
            page = next.get();
        }
    }

    /** Starts a request, so that the node works on the next page while this one is passed on. The result waits for it. */
    private static <T> Supplier<T> ahead(Supplier<T> request) {
        CompletableFuture<T> answer = CompletableFuture.supplyAsync(
                request, task -> Thread.ofPlatform().name("next-page").daemon().start(task));
        return () -> {
            try {
                return answer.join();
            } catch (CompletionException failed) {
                if (failed.getCause() instanceof Error fatal) {
                    throw fatal;
                }
                throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
            }
        };
    }

    /** A key or a folder to print. {@code details} are the columns after its name. */
    record Row(Bytes name, String details, JsonNode json) {
        /** Returns whether to continue. */
        boolean print(Console console, Output output) {
            if (output.isRaw()) {
                Output.printRow(console, name.toByteArray());
            } else {
                output.print(console, OneLine.of(name) + details, "", () -> json);
            }
            return !console.out().checkError();
        }
    }

    record Rows(List<Row> rows, @Nullable String cursor) {}

    /**
     * Reads the pages of a folder or a search, which repeat their parameters.
     *
     * @return the number of rows that were passed on
     */
    static long browse(RestClient client, Call call, long limit, Function<Answer, Rows> reader, Predicate<Row> row) {
        long count = 0;
        String cursor = "";
        do {
            Rows page = reader.apply(client.send(
                    call.with("limit", Math.min(limit - count, PAGE)).with("cursor", cursor)));
            count += page.rows().size();
            cursor = page.rows().stream().allMatch(row) ? Objects.requireNonNullElse(page.cursor(), "") : "";
        } while (!cursor.isEmpty() && count < limit);
        return count;
    }
}
