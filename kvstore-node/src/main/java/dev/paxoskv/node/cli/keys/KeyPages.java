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
import java.util.function.Function;
import java.util.function.Predicate;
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
            RestClient client,
            Call query,
            @Nullable String prefix,
            boolean keysOnly,
            long limit,
            Predicate<Received<Entry>> item) {
        long left = limit;
        Call next = query;
        while (true) {
            Call call = KeyCalls.keysOnly(KeyCalls.below(next, prefix, null), keysOnly)
                    .with("limit", Math.min(left, PAGE));
            Received<KeyPage> page = Received.of(client.send(call), KeyPage.class);
            boolean wanted = true;
            for (Received<Entry> each : page.each(KeyPage::items)) {
                wanted = item.test(each);
                left--;
            }
            String cursor = Objects.requireNonNullElse(page.value().cursor(), "");
            if (cursor.isEmpty() || left <= 0 || !wanted) {
                return;
            }
            next = KeyCalls.LIST.with("cursor", cursor);
        }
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
