package dev.paxoskv.node.tools.backup;

import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.HttpReply;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.Sizes;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.rest.ClusterAccess;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Downloads a snapshot from the first of several endpoints that delivers it completely. After a failed transfer, the
 * download starts again at the next endpoint, whose snapshot is a different one. After a broken connection, all endpoints
 * get further attempts. A pipe gets only one transfer. Used by one thread.
 */
public final class SnapshotDownload {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int LONGEST_PROBLEM = 64 << 10;
    private static final int ROUNDS = 4;

    private final ClusterAccess endpoints;
    private final SnapshotOutput out;
    private final Consumer<String> progress;
    private final Supplier<SnapshotSink> sinks;
    private final Call call;
    private boolean connectionBroke;

    /** Each transfer passes its content to a new sink, which can show how far it is. */
    public SnapshotDownload(
            ClusterAccess endpoints,
            SnapshotOutput out,
            Consumer<String> progress,
            Supplier<SnapshotSink> sinks,
            Call call) {
        this.call = call;
        this.endpoints = endpoints;
        this.out = out;
        this.progress = progress;
        this.sinks = sinks;
    }

    /** Downloads and verifies the snapshot. A failure to write is an {@link IOException}. */
    public SnapshotFile.Verified run() throws IOException {
        Set<String> rejections = new LinkedHashSet<>();
        RetryPolicy rounds = RetryPolicy.exponential(Duration.ofSeconds(1), Duration.ofSeconds(2))
                .withImmediateFirstRetry()
                .withMaxAttempts(ROUNDS);
        try (Http http = endpoints.http()) {
            do {
                for (URI endpoint : endpoints.addresses()) {
                    try {
                        return fetch(http, endpoint);
                    } catch (Broken reason) {
                        rejections.add(endpoint + ": " + reason.getMessage());
                        requireRestart(rejections);
                    }
                }
                if (!connectionBroke || !rounds.mayRetry()) {
                    throw new OperationFailure(
                            Kind.UNAVAILABLE,
                            "no endpoint delivered the snapshot\n  " + String.join("\n  ", rejections));
                }
                progress.accept(
                        "warning: the download failed; starting attempt " + (rounds.attempt() + 1) + " of " + ROUNDS);
            } while (rounds.pause());
        }
        throw new InterruptedIOException("the download was interrupted");
    }

    private void requireRestart(Set<String> rejections) {
        if (!out.canRestart()) {
            throw new OperationFailure(
                    Kind.UNAVAILABLE,
                    "the reader of the output has an incomplete or damaged snapshot; discard it, and run the command"
                            + " again\n  " + String.join("\n  ", rejections));
        }
    }

    private SnapshotFile.Verified fetch(Http http, URI endpoint) throws IOException, Broken {
        HttpReply response = send(http, endpoint);
        try (InputStream body = response.body()) {
            if (response.status() != 200) {
                throw rejection(endpoint, response, body);
            }
            out.restart();
            return receive(body);
        }
    }

    private SnapshotFile.Verified receive(InputStream body) throws IOException, Broken {
        try (CopyingInput copy = new CopyingInput(body, out)) {
            return SnapshotFile.read(new BufferedInputStream(copy, BUFFER_BYTES), sinks.get());
        } catch (SnapshotException damaged) {
            throw new Broken(String.valueOf(damaged.getMessage()));
        } catch (CopyingInput.ReadFailure e) {
            connectionBroke = true;
            throw new Broken("connection lost after " + Sizes.text(out.length()) + ": " + e.getMessage());
        }
    }

    private HttpReply send(Http http, URI endpoint) throws Broken {
        try {
            return http.send(endpoint, call.method(), call.target(), call.body(), call.headers());
        } catch (ConnectException _) {
            throw new Broken("cannot connect; check that the node is running");
        } catch (IOException e) {
            connectionBroke |= e instanceof SocketException || e instanceof EOFException;
            throw new Broken(Causes.of(e));
        }
    }

    private static Broken rejection(URI endpoint, HttpReply response, InputStream body) {
        byte[] text;
        try {
            text = body.readNBytes(LONGEST_PROBLEM);
        } catch (IOException _) {
            text = new byte[0];
        }
        Answer answer = new Answer(endpoint, response.status(), response.headers(), text);
        return new Broken(Problem.of(answer).summary());
    }

    /** Returns why an endpoint did not deliver the snapshot. */
    private static final class Broken extends Exception {
        Broken(String reason) {
            super(reason, null, false, false);
        }
    }
}
