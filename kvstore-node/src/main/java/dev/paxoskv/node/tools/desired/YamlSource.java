package dev.paxoskv.node.tools.desired;

import dev.paxoskv.node.platform.input.Visible;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** Reads YAML from the events of its parser, so that no value gets a type, and no alias is expanded before its size is known. */
final class YamlSource {
    /** The time of the parser grows with the square of the length of a line. This one holds 1.5 MiB in base64. */
    static final int LONGEST_LINE = 3 << 20;

    private static final String STANDARD_TAG = "tag:yaml.org,2002:";
    private static final String BINARY_TAG = STANDARD_TAG + "binary";
    private static final Pattern PLAIN_TAGS =
            Pattern.compile(Pattern.quote(STANDARD_TAG) + "(str|int|float|bool|null|timestamp|map)");

    private final Parser parser;
    private final DesiredKeys keys;
    private final Map<String, Tree> anchors = new HashMap<>();

    /** Count what is read or merged, also if it becomes no key. */
    private long names;

    private long bytes;

    private YamlSource(Reader text, DesiredKeys keys) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(DesiredKeys.MOST_CHARS);
        parser = new ParserImpl(new StreamReader(text), options);
        this.keys = keys;
    }

    static void read(Reader text, DesiredKeys keys) throws IOException {
        CheckedLines lines = new CheckedLines(text, keys);
        try {
            new YamlSource(lines, keys).documents();
        } catch (MarkedYAMLException invalid) { // its message quotes the line
            Mark start = invalid.getContextMark();
            int line = invalid.getProblemMark().getLine();
            throw keys.invalid(
                    line + 1,
                    "invalid YAML: " + Visible.line(invalid.getProblem())
                            + (start == null || start.getLine() == line
                                    ? ""
                                    : ", " + invalid.getContext() + " in line " + (start.getLine() + 1)));
        } catch (YAMLException invalid) {
            if (invalid.getCause() instanceof IOException unreadable) {
                throw unreadable;
            }
            throw keys.invalid(lines.line, "invalid YAML: " + invalid.getMessage());
        }
    }

    /** Finds long lines and forbidden characters, for which the parser names no line. */
    private static final class CheckedLines extends FilterReader {
        private final DesiredKeys keys;
        private long line = 1;
        private int length;

        CheckedLines(Reader text, DesiredKeys keys) {
            super(text);
            this.keys = keys;
        }

        /** Leaves the last place free, which the parser needs if the text ends in the middle of a character. */
        @Override
        public int read(char[] target, int offset, int room) throws IOException {
            int count = in.read(target, offset, room > 1 ? room - 1 : room);
            for (int i = offset; i < offset + count; i++) {
                char next = target[i];
                line += next == '\n' ? 1 : 0;
                length = next == '\n' ? 0 : length + 1;
                if (!Character.isSurrogate(next) && !StreamReader.isPrintable(next)) {
                    throw keys.invalid(line, "invalid YAML: write a control character as an escape in double quotes");
                }
                if (length > LONGEST_LINE) {
                    throw keys.invalid(line, "the line is longer than " + LONGEST_LINE + " characters");
                }
            }
            return count;
        }
    }

    private void documents() {
        boolean hasContent = false;
        for (Event event = parser.getEvent(); !event.is(Event.ID.StreamEnd); event = parser.getEvent()) {
            if (!(event instanceof NodeEvent node) || isBlank(node)) {
                continue;
            }
            if (hasContent) {
                throw keys.invalid(lineOf(node), "this is a second document; join the documents, or apply each alone");
            }
            if (!(node instanceof MappingStartEvent) || !(tree(node, 1) instanceof Tree.Folder root)) {
                throw keys.invalid(lineOf(node), "expected lines of the form \"name: value\"");
            }
            root.flatten();
            hasContent = true;
        }
    }

    /** Reads the value that starts with an event. */
    private Tree tree(Event event, int depth) {
        if (event instanceof AliasEvent alias) {
            Tree known = anchors.get(alias.getAnchor());
            if (known == null) {
                throw keys.invalid(
                        lineOf(alias),
                        "this alias has no anchor that ends before it; put a text that starts with * in quotes");
            }
            return known;
        }
        if (event.is(Event.ID.SequenceStart)) {
            throw keys.invalid(
                    lineOf(event), "a list is neither a key nor a value; put it in quotes, or give each item a name");
        }
        String anchor = ((NodeEvent) event).getAnchor();
        if (anchor != null) {
            anchors.remove(anchor);
        }
        Tree tree = event instanceof ScalarEvent scalar ? leaf(scalar) : folder((MappingStartEvent) event, depth);
        if (anchor != null) {
            anchors.put(anchor, tree);
        }
        return tree;
    }

    private Tree.Leaf leaf(ScalarEvent scalar) {
        long line = lineOf(scalar);
        bytes += scalar.getValue().length();
        keys.requireRoom(line, 0, bytes / 2); // base64 is longer than its value
        if (BINARY_TAG.equals(scalar.getTag())) {
            try {
                return new Tree.Leaf(
                        Base64.getDecoder().decode(scalar.getValue().replaceAll("\\s", "")));
            } catch (IllegalArgumentException _) {
                throw keys.invalid(line, "the text after !!binary is not valid base64");
            }
        }
        requirePlain(scalar.getTag(), scalar);
        if (isBlank(scalar)) {
            throw keys.invalid(line, "a value is missing; write \"\" for an empty value, or {} for no keys");
        }
        return new Tree.Leaf(keys.bytesOf(scalar.getValue(), line));
    }

    private Tree.Folder folder(MappingStartEvent start, int depth) {
        requirePlain(start.getTag(), start);
        keys.requireDepth(lineOf(start), depth);
        Tree.Folder folder = new Tree.Folder(keys);
        List<Tree.Folder> merged = List.of();
        long mergeLine = 0;
        for (Event name = parser.getEvent(); !name.is(Event.ID.MappingEnd); name = parser.getEvent()) {
            long line = lineOf(name);
            count(1, line);
            if (isMerge(name)) {
                if (mergeLine != 0) {
                    throw keys.repeated(line, "the merge key <<", mergeLine);
                }
                mergeLine = line;
                merged = merged(depth + 1);
            } else if (tree(name, depth + 1) instanceof Tree.Leaf text) {
                folder.add(text.bytes(), tree(parser.getEvent(), depth + 1), line);
            } else {
                throw keys.invalid(line, "a name must be a text; put a value that starts with { in quotes");
            }
        }
        for (Tree.Folder other : merged) {
            folder.inherit(other, mergeLine);
        }
        return folder;
    }

    /** Reads the mapping, or the list of mappings, after {@code <<}. */
    private List<Tree.Folder> merged(int depth) {
        Event first = parser.getEvent();
        if (!first.is(Event.ID.SequenceStart)) {
            return List.of(template(first, depth));
        }
        List<Tree.Folder> all = new ArrayList<>();
        for (Event each = parser.getEvent(); !each.is(Event.ID.SequenceEnd); each = parser.getEvent()) {
            all.add(template(each, depth));
        }
        return List.copyOf(all);
    }

    private Tree.Folder template(Event event, int depth) {
        if (!(tree(event, depth) instanceof Tree.Folder folder)) {
            throw keys.invalid(lineOf(event), "expected a mapping after <<");
        }
        count(1 + folder.names(), lineOf(event));
        return folder;
    }

    private void count(long more, long line) {
        names += more;
        keys.requireRoom(line, names, 0);
    }

    /** Another tag asks for a treatment, such as a decryption, without which the value would be wrong. */
    private void requirePlain(@Nullable String tag, Event event) {
        if (tag != null && !PLAIN_TAGS.matcher(tag).matches()) {
            throw keys.invalid(lineOf(event), "this tag is not supported; put a text that starts with ! in quotes");
        }
    }

    private static boolean isMerge(Event event) {
        return event instanceof ScalarEvent scalar && isTyped(scalar, "<<");
    }

    private static boolean isBlank(Event event) {
        return event instanceof ScalarEvent scalar && isTyped(scalar, "");
    }

    private static boolean isTyped(ScalarEvent scalar, String text) {
        return scalar.isPlain() && scalar.getTag() == null && scalar.getValue().equals(text);
    }

    private static long lineOf(Event event) {
        return event.getStartMark().getLine() + 1L;
    }
}
