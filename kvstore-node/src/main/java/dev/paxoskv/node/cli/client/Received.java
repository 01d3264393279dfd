package dev.paxoskv.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.Layout;
import dev.paxoskv.client.internal.wire.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A record from a node, with the JSON that it was read from. The formats {@code json} and {@code yaml} print the JSON,
 * because it also has the fields of newer nodes.
 */
public record Received<T>(T value, ObjectNode json) {
    public static <T> Received<T> of(Answer answer, Class<T> type) {
        try {
            JsonNode json = Wire.tree(answer.body());
            return new Received<>(Wire.read(json, type), (ObjectNode) json);
        } catch (IllegalArgumentException _) {
            throw new PaxosKvException(
                    answer.endpoint() + " did not respond like a PaxosKV node; check the address", answer.status(), "");
        }
    }

    /** Calls a method of the public API that sends one request. */
    public static <T> Received<T> from(EndpointOptions endpoints, Function<PaxosKvClient, T> method) {
        return from(endpoints.connect(), method);
    }

    /** The same with a client, which it closes. */
    public static <T> Received<T> from(RestClient rest, Function<PaxosKvClient, T> method) {
        List<Answer> answers = new ArrayList<>();
        try (PaxosKvClient client = PaxosKvClient.over(rest.observed(answers::add))) {
            T value = method.apply(client);
            return new Received<>(
                    value, (ObjectNode) Wire.tree(answers.getLast().body()));
        }
    }

    /** Returns the records in a component of this one, each with its JSON. */
    @SuppressWarnings("ReferenceEquality") // finds the component that the accessor has returned
    public <E> List<Received<E>> each(Function<T, List<E>> accessor) {
        List<E> items = accessor.apply(value);
        for (Layout.Field field : Layout.of(value.getClass()).fields()) {
            if (field.list() && field.valueIn(value) == items) {
                JsonNode array = json.path(field.name());
                return IntStream.range(0, items.size())
                        .mapToObj(i -> new Received<>(items.get(i), (ObjectNode) array.get(i)))
                        .toList();
            }
        }
        throw new IllegalArgumentException("the list is not a component of " + value.getClass());
    }
}
