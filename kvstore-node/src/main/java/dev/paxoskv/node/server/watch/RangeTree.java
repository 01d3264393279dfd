package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.statemachine.store.Keys;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watchers by ranges of keys: an interval tree, balanced by random priorities (Seidel and Aragon, "Randomized search trees",
 * 1996). Finds the ranges that contain a key in a time that grows with their number and with the logarithm of the total
 * number.
 */
final class RangeTree {
    private final SplittableRandom random = new SplittableRandom();
    private @Nullable Node root;

    private static final class Node {
        private final byte[] from;
        private final byte @Nullable [] to;
        private final long priority;
        private final Set<Watcher> watchers = new LinkedHashSet<>();
        private @Nullable Node left;
        private @Nullable Node right;

        /** The greatest end in this subtree; null for no end. */
        private byte @Nullable [] greatestEnd;

        Node(byte[] from, byte @Nullable [] to, long priority) {
            this.from = from;
            this.to = to;
            this.priority = priority;
            greatestEnd = to;
        }

        int compare(byte[] otherFrom, byte @Nullable [] otherTo) {
            int order = Keys.compare(otherFrom, from);
            return order != 0 ? order : compareEnds(otherTo, to);
        }

        Node updated() {
            greatestEnd = greater(to, greater(endOf(left), endOf(right)));
            return this;
        }

        /** The end of an empty tree is below all others. */
        private static byte @Nullable [] endOf(@Nullable Node node) {
            return node == null ? new byte[0] : node.greatestEnd;
        }

        private static byte @Nullable [] greater(byte @Nullable [] a, byte @Nullable [] b) {
            return compareEnds(a, b) >= 0 ? a : b;
        }

        private static int compareEnds(byte @Nullable [] a, byte @Nullable [] b) {
            if (a == null || b == null) {
                return Boolean.compare(a == null, b == null);
            }
            return Keys.compare(a, b);
        }
    }

    void clear() {
        root = null;
    }

    void add(byte[] from, byte @Nullable [] to, Watcher watcher) {
        root = add(root, from, to, watcher);
    }

    private Node add(@Nullable Node node, byte[] from, byte @Nullable [] to, Watcher watcher) {
        if (node == null) {
            Node created = new Node(from, to, random.nextLong());
            created.watchers.add(watcher);
            return created;
        }
        int side = node.compare(from, to);
        if (side == 0) {
            node.watchers.add(watcher);
            return node;
        }
        if (side < 0) {
            Node child = add(node.left, from, to, watcher);
            node.left = child;
            return child.priority > node.priority ? rotateRight(node, child) : node.updated();
        }
        Node child = add(node.right, from, to, watcher);
        node.right = child;
        return child.priority > node.priority ? rotateLeft(node, child) : node.updated();
    }

    private static Node rotateRight(Node node, Node left) {
        node.left = left.right;
        left.right = node.updated();
        return left.updated();
    }

    private static Node rotateLeft(Node node, Node right) {
        node.right = right.left;
        right.left = node.updated();
        return right.updated();
    }

    void remove(byte[] from, byte @Nullable [] to, Watcher watcher) {
        root = remove(root, from, to, watcher);
    }

    private @Nullable Node remove(@Nullable Node node, byte[] from, byte @Nullable [] to, Watcher watcher) {
        if (node == null) {
            return null;
        }
        int side = node.compare(from, to);
        if (side < 0) {
            node.left = remove(node.left, from, to, watcher);
        } else if (side > 0) {
            node.right = remove(node.right, from, to, watcher);
        } else {
            node.watchers.remove(watcher);
            if (node.watchers.isEmpty()) {
                return merge(node.left, node.right);
            }
        }
        return node.updated();
    }

    private static @Nullable Node merge(@Nullable Node left, @Nullable Node right) {
        if (left == null || right == null) {
            return left == null ? right : left;
        }
        if (left.priority > right.priority) {
            left.right = merge(left.right, right);
            return left.updated();
        }
        right.left = merge(left, right.left);
        return right.updated();
    }

    /** Passes on the watchers of all ranges that contain a key. */
    void forEach(byte[] key, Consumer<Watcher> action) {
        forEach(root, key, action);
    }

    private static void forEach(@Nullable Node node, byte[] key, Consumer<Watcher> action) {
        if (node == null || !Keys.isBefore(key, node.greatestEnd)) {
            return;
        }
        forEach(node.left, key, action);
        if (Keys.compare(key, node.from) >= 0) {
            if (Keys.isBefore(key, node.to)) {
                node.watchers.forEach(action);
            }
            forEach(node.right, key, action);
        }
    }
}
