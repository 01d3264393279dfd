package dev.paxoskv.client.internal.http;

import java.io.IOException;
import java.util.function.Supplier;

/** Logs in with the current token of a source, or with its last one while a file is being replaced. Thread-safe. */
public final class SuppliedToken implements Login {
    private final Supplier<String> source;
    private volatile String last = "";

    public SuppliedToken(Supplier<String> source) {
        this.source = source;
    }

    @Override
    public HttpReply send(Sender sender, Request request) throws IOException {
        return sender.send(request.authorized("Bearer " + current()));
    }

    private String current() {
        try {
            String token = source.get().strip();
            if (!token.isEmpty()) {
                last = token;
                return token;
            }
        } catch (Throwable e) { // other languages throw checked exceptions too
            if (last.isEmpty()) {
                throw e;
            }
        }
        return last;
    }
}
