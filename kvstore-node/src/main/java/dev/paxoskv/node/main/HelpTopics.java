package dev.paxoskv.node.main;

import dev.paxoskv.node.cli.client.DecodeOptions;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.usage.CommandHelp;
import java.util.List;
import picocli.CommandLine;

/** The pages of {@code paxoskv help} about options that several commands share. */
final class HelpTopics {
    static final List<String> NAMES = List.of("connection", "decode");

    private static final String DECODING = """
            The YAML has the fields of 'kubectl get -o yaml', in the API version in which the \
            object is stored. It lacks what the API server adds when it reads an object: a few defaults, and the \
            'resourceVersion', which is the revision of the key. In a list, a comment before each document names its \
            key or revision. A value that is not a Kubernetes object is printed as a YAML string.

            The values in the 'data' of a Secret, and its annotation \
            'kubectl.kubernetes.io/last-applied-configuration', appear as '(hidden)'. A diff marks those that differ \
            as '(hidden, changed)'. Other annotations and other kinds are not hidden.

            With -o json or -o yaml, the field 'object' replaces the 'value' of a Kubernetes object, and also has its \
            'managedFields'. If the object cannot be shown, the field 'not_decoded' has the reason instead. You cannot \
            combine -o raw with --decode or --show-secrets.

            Decoding has these limits:

            - PaxosKV knows the built-in kinds of Kubernetes 1.38, and reads custom resources in JSON and CBOR. A \
            field that is unknown, or has unexpected content, has its protobuf number as its name. An unknown kind \
            has names only in its metadata.
            - An object that the API server has encrypted appears as a comment that names the provider and the \
            encryption key.
            - A damaged object appears as a comment that says so. So does an object with more than 250,000 values, \
            200 levels or 16 MiB of YAML, or in 'diff' with more than 98,000 values or 6 MiB.
            - If more than 2,000 lines of an object differ, 'diff' prints both versions in full. It compares no \
            value with more than 200,000 lines or 6 MiB of YAML, and says so.

            Examples:
              paxoskv get /registry/deployments/shop/web --decode
              paxoskv history /registry/deployments/shop/web --decode
              paxoskv diff --prefix /registry/deployments/ --from -2m --decode
              paxoskv get /registry/secrets/shop/db --show-secrets
            """;

    private HelpTopics() {}

    /** Returns a command line whose usage message is the topic with one of the {@link #NAMES}. */
    static CommandLine create(String name) {
        return switch (name) {
            case "connection" ->
                topic(
                        new EndpointOptions(),
                        "paxoskv [OPTION...] COMMAND [OPTION...]",
                        "These options select the cluster, and log in to it.",
                        "");
            case "decode" ->
                topic(
                        new DecodeOptions(),
                        "paxoskv (get | history | diff | snapshot get) --decode ...",
                        "Print the objects that a Kubernetes API server has stored as YAML.",
                        DECODING);
            default -> throw new IllegalArgumentException("no such topic: " + name);
        };
    }

    private static CommandLine topic(Object options, String synopsis, String description, String text) {
        CommandLine topic = new CommandLine(options);
        topic.setHelpFactory((command, colors) -> new CommandHelp(command, colors, EndpointOptions.class));
        topic.getCommandSpec()
                .usageMessage()
                .customSynopsis(synopsis)
                .description(description)
                .footer(text)
                .sortOptions(false);
        return topic;
    }
}
