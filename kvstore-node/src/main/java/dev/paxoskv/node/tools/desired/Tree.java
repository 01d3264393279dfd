package dev.paxoskv.node.tools.desired;

import dev.paxoskv.client.model.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;

/** The nested names of a YAML or JSON document. An alias shares a subtree, so each tree knows the size of its expansion. */
sealed interface Tree {
    /** The number of names in the expansion. */
    long names();

    /** The bytes of the joined names and the values in the expansion. */
    long size();

    int depth();

    /** A value. */
    final class Leaf implements Tree {
        private final byte[] bytes;

        Leaf(byte[] bytes) {
            this.bytes = bytes;
        }

        byte[] bytes() {
            return bytes;
        }

        @Override
        public long names() {
            return 0;
        }

        @Override
        public long size() {
            return bytes.length;
        }

        @Override
        public int depth() {
            return 0;
        }
    }

    /** A mapping or an object. It refuses to grow beyond the limits of {@link DesiredKeys}. */
    final class Folder implements Tree {
        private static final byte[] SEPARATOR = {'/'};

        private final DesiredKeys keys;
        private final Map<Bytes, Child> children = new LinkedHashMap<>();
        private long names;
        private long size;
        private int depth = 1;

        private record Child(Tree tree, long line) {}

        Folder(DesiredKeys keys) {
            this.keys = keys;
        }

        void add(byte[] name, Tree tree, long line) {
            if (tree instanceof Folder && (name.length == 0 || name[name.length - 1] == '/')) {
                throw keys.invalid(
                        line,
                        "the name " + DesiredKeys.quoted(name) + " would put two slashes in a row into its keys,"
                                + " because nested names are joined with one; rename it");
            }
            Child earlier = children.put(Bytes.of(name), new Child(tree, line));
            if (earlier != null) {
                throw keys.repeated(line, "the name " + DesiredKeys.quoted(name), earlier.line());
            }
            names += 1 + tree.names();
            size += name.length * (1 + tree.names()) + tree.size();
            depth = Math.max(depth, 1 + tree.depth());
            keys.requireRoom(line, names, size);
            keys.requireDepth(line, depth);
        }

        /** Adds the names of another folder that this one lacks. */
        void inherit(Folder other, long line) {
            other.children.forEach((name, child) -> {
                if (!children.containsKey(name)) {
                    add(name.toByteArray(), child.tree(), line);
                }
            });
        }

        /** Adds a key for each value. */
        void flatten() {
            flatten(new byte[0]);
        }

        private void flatten(byte[] path) {
            children.forEach((name, child) -> {
                byte[] whole = DesiredKeys.joined(path, name.toByteArray());
                switch (child.tree()) {
                    case Leaf leaf -> keys.add(whole, leaf.bytes(), child.line());
                    case Folder folder -> folder.flatten(DesiredKeys.joined(whole, SEPARATOR));
                }
            });
        }

        @Override
        public long names() {
            return names;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public int depth() {
            return depth;
        }
    }
}
