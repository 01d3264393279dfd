package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.node.cli.common.CommandFailure;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The answers of all endpoints to one question, in the order of the endpoints. The first answer alone can mislead, because
 * its node may be cut off, or belong to another cluster.
 */
public record Survey<T>(Map<URI, T> answers, Map<URI, RuntimeException> failures) {
    private record Reply<T>(
            URI endpoint, @Nullable T answer, @Nullable RuntimeException failure) {}

    /** Asks all endpoints at the same time, each with the timeout. If none answers, fails as any other request does. */
    public static <T> Survey<T> of(EndpointOptions endpoints, Function<RestClient, T> question) {
        Survey<T> survey = new Survey<>(new LinkedHashMap<>(), new LinkedHashMap<>());
        List<Reply<T>> replies = endpoints.askEach(endpoints.addresses(), node -> ask(endpoints, node, question));
        for (Reply<T> reply : replies) {
            if (reply.answer() != null) {
                survey.answers.put(reply.endpoint(), reply.answer());
            } else if (reply.failure() != null) {
                survey.failures.put(reply.endpoint(), reply.failure());
            }
        }
        if (survey.answers.isEmpty()) {
            throw survey.failure();
        }
        return survey;
    }

    private static <T> Reply<T> ask(EndpointOptions endpoints, URI node, Function<RestClient, T> question) {
        try (RestClient client = endpoints.connect(node)) {
            return new Reply<>(node, question.apply(client), null);
        } catch (CommandFailure | PaxosKvException failure) {
            return new Reply<>(node, null, failure);
        }
    }

    /** A rejection, such as that of a password, says more than a node that is down. */
    private RuntimeException failure() {
        String reasons = failures.values().stream()
                .flatMap(failure -> String.valueOf(failure.getMessage()).lines())
                .distinct()
                .collect(Collectors.joining("\n"));
        return failures.values().stream()
                .filter(failure -> !(failure instanceof UnavailableException))
                .findFirst()
                .orElseGet(() -> new UnavailableException(reasons, 0, ""));
    }

    /** Says in one line why an endpoint has not answered. */
    public static String reason(URI endpoint, RuntimeException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.substring(message.lastIndexOf('\n') + 1).strip().replace(endpoint + ": ", "");
    }
}
