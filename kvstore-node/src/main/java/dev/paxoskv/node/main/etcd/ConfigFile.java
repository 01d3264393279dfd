package dev.paxoskv.node.main.etcd;

import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.input.TextReader;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Reads etcd's configuration file, in YAML or JSON. The flag decides the type of a value, so {@code name: no} is a name. */
final class ConfigFile {
    private static final int MAX_CHARACTERS = 1 << 20;

    /** Aliases repeat text, and a key is read up to three times. */
    private static final int MAX_READ_CHARACTERS = 4 * MAX_CHARACTERS;

    private static final String CLIENTS = "client-transport-security";
    private static final String PEERS = "peer-transport-security";
    private static final String OLD_CA = "ca-file";
    private static final Set<String> SECTIONS = Set.of(CLIENTS, PEERS, "socket-options", "discovery-config");

    private final Path file;
    private final Consumer<String> warnings;
    private final FlagValues values = new FlagValues();
    private long readCharacters;

    private ConfigFile(Path file, Consumer<String> warnings) {
        this.file = file;
        this.warnings = warnings;
    }

    /**
     * Returns the flags that the file sets.
     *
     * @throws ConfigException if it cannot be read or is invalid
     */
    static FlagValues read(Path file, Consumer<String> warnings) {
        ConfigFile content = new ConfigFile(file, warnings);
        LoaderOptions options = new LoaderOptions();
        try {
            StreamReader text = new StreamReader(withoutTabs(TextReader.readString(file, MAX_CHARACTERS)));
            Composer documents = new Composer(new ParserImpl(text, options), new Resolver(), options);
            if (!documents.checkNode()) {
                // after a failed write of the file, the defaults would serve an empty store without TLS
                throw new ConfigException(file + " has no settings; write {} to use the defaults");
            }
            while (documents.checkNode()) {
                content.readSection("", documents.getNode());
            }
        } catch (NoSuchFileException missing) {
            throw new ConfigException(file + " does not exist");
        } catch (AccessDeniedException denied) {
            throw new ConfigException("cannot read " + file + ": permission denied");
        } catch (IOException | YAMLException invalid) {
            throw new ConfigException("cannot read " + file + ": " + invalid.getMessage());
        }
        return content.values;
    }

    /** Go's parser accepts tabs in JSON and after the indentation of YAML, but this one does not. */
    private static String withoutTabs(String text) {
        return text.stripLeading().startsWith("{")
                ? text.replace('\t', ' ')
                : text.replaceAll("(?<=\\S) *\\t[ \\t]*", " ");
    }

    private void readSection(String section, Node node) {
        if (node instanceof MappingNode mapping) {
            List<NodeTuple> entries = new ArrayList<>();
            collect(mapping, entries, new HashSet<>(), new IdentityHashMap<>());
            // the obsolete key comes last, because it depends on its successor
            Map<Boolean, List<NodeTuple>> byAge = entries.stream()
                    .collect(Collectors.partitioningBy(entry -> key(entry).equals(OLD_CA)));
            Stream.of(false, true)
                    .flatMap(isOld -> byAge.getOrDefault(isOld, List.of()).stream())
                    .forEach(entry -> readEntry(section, entry));
        } else if (!node.getTag().equals(Tag.NULL)) {
            throw new ConfigException("expected lines of the form \"key: value\"" + at(node));
        }
    }

    /**
     * Adds the entries of a mapping, and then those of the mappings that it merges with {@code <<}. SnakeYAML's own merge never
     * ends if a mapping merges itself.
     *
     * @param taken the keys that have a value from an earlier mapping
     * @param isOpen has each visited mapping, and whether its merges are still being read
     */
    private void collect(MappingNode mapping, List<NodeTuple> entries, Set<String> taken, Map<Node, Boolean> isOpen) {
        isOpen.put(mapping, true);
        Set<String> own = new HashSet<>();
        List<Node> merged = new ArrayList<>();
        for (NodeTuple entry : mapping.getValue()) {
            String key = key(entry);
            if (entry.getKeyNode().getTag().equals(Tag.MERGE)) {
                merged.addAll(elements(entry.getValueNode()));
            } else if (!taken.contains(key)) {
                own.add(key);
                entries.add(entry);
            }
        }
        taken.addAll(own);
        for (Node other : merged) {
            if (!(other instanceof MappingNode template)) {
                throw new ConfigException("expected a mapping to merge" + at(other));
            }
            if (isOpen.getOrDefault(template, false)) {
                throw new ConfigException("the anchor &" + template.getAnchor() + at(template)
                        + " merges itself; correct the alias after <<");
            }
            if (!isOpen.containsKey(template)) {
                collect(template, entries, taken, isOpen);
            }
        }
        isOpen.put(mapping, false);
    }

    private String key(NodeTuple entry) {
        return scalar(entry.getKeyNode()).toLowerCase(Locale.ROOT);
    }

    private void readEntry(String section, NodeTuple entry) {
        String key = key(entry);
        String source = key + at(entry.getKeyNode());
        Node value = entry.getValueNode();
        Optional<Flag> flag = FlagTable.find(flagName(section, key));
        if (section.isEmpty() && SECTIONS.contains(key)) {
            readSection(key, value);
        } else if (flag.isPresent()) {
            set(flag.get(), text(value), source);
        } else if (key.equals(OLD_CA) && (section.equals(CLIENTS) || section.equals(PEERS))) {
            if (!text(value).isEmpty()
                    && values.given(flagName(section, "trusted-ca-file")).isEmpty()) {
                throw new ConfigException(
                        source + " is obsolete, and protects nothing; write trusted-ca-file, or remove it");
            }
            warnings.accept("the obsolete key " + source + " is ignored");
        } else if (!section.isEmpty() || mayBeForSecurity(key, value) || FlagTable.resemblesEssential(key)) {
            throw new ConfigException("unknown key " + source + "; check its spelling and indentation");
        } else {
            warnings.accept("the unknown key " + source + " is ignored" + FlagTable.suggestion(key));
        }
    }

    /** A misspelled section, or a key that has lost its indentation. A section with an anchor is a template for others. */
    private static boolean mayBeForSecurity(String key, Node value) {
        return (value instanceof MappingNode && value.getAnchor() == null)
                || FlagTable.find(flagName(PEERS, key)).isPresent();
    }

    private static String flagName(String section, String key) {
        boolean isName = key.startsWith("allowed-");
        return switch (section) {
            case CLIENTS -> (isName ? "client-cert-" : key.equals("crl-file") ? "client-" : "") + key;
            case PEERS -> (isName ? "peer-cert-" : "peer-") + key.replaceFirst("^peer-", "");
            case "socket-options" -> "socket-" + key;
            case "discovery-config" -> "discovery-" + key;
            default -> key;
        };
    }

    private void set(Flag flag, String text, String source) {
        if (text.isEmpty()) {
            return;
        }
        Optional<String> earlier = values.given(flag.name());
        values.set(flag, flag.type() == Flag.Type.DURATION && text.matches("\\d+") ? text + "ns" : text, source);
        if (earlier.isPresent() && !earlier.equals(values.given(flag.name()))) {
            throw new ConfigException(source + " already has another value; remove one of them");
        }
    }

    private String text(Node value) {
        return elements(value).stream().map(this::scalar).collect(Collectors.joining(","));
    }

    private static List<Node> elements(Node value) {
        return value instanceof SequenceNode list ? list.getValue() : List.of(value);
    }

    private String scalar(Node node) {
        if (!(node instanceof ScalarNode scalar)) {
            throw new ConfigException("expected a single value" + at(node));
        }
        readCharacters += scalar.getValue().length() + 1;
        if (readCharacters > MAX_READ_CHARACTERS) {
            throw new ConfigException("aliases repeat too much text, such as the value" + at(node) + "; remove them");
        }
        return node.getTag().equals(Tag.NULL) ? "" : scalar.getValue();
    }

    private String at(Node node) {
        return " in line " + (node.getStartMark().getLine() + 1) + " of " + file;
    }
}
