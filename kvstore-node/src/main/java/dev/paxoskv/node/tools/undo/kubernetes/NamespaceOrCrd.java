package dev.paxoskv.node.tools.undo.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.command.KeyValue;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The namespace or CRD to bring back, called the target of a plan. While its key is missing, controllers cannot create objects in it. */
public final class NamespaceOrCrd {
    private static final String LABEL = "[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?";
    private static final Pattern NAMESPACE = Pattern.compile(LABEL);
    private static final Pattern CRD = Pattern.compile(LABEL + "(?:\\." + LABEL + "){2,126}");
    private static final Pattern KEY =
            Pattern.compile("(.*)/(namespaces|apiextensions\\.k8s\\.io/customresourcedefinitions)/([^/]+)");

    /** The state of the target's key, compared with its old value. */
    public enum Presence {
        MISSING,
        TERMINATING,
        /** It has the old UID. */
        SAME,
        /** It was created anew. */
        OTHER
    }

    private final Registry registry;
    private final ObjectKey object;

    private NamespaceOrCrd(String etcdPrefix, String resource, String name) {
        registry = Registry.at(etcdPrefix);
        object = ObjectKey.clusterWide(resource, name);
    }

    /** Throws an {@link IllegalArgumentException} with the expected form if no namespace can have this name. */
    public static NamespaceOrCrd namespace(String etcdPrefix, String name) {
        if (!NAMESPACE.matcher(name).matches()) {
            throw new IllegalArgumentException("expected up to 63 lower-case letters, digits and hyphens");
        }
        return new NamespaceOrCrd(etcdPrefix, ObjectKey.NAMESPACES, name);
    }

    /** The same for a CRD. */
    public static NamespaceOrCrd crd(String etcdPrefix, String name) {
        if (!CRD.matcher(name).matches()) {
            throw new IllegalArgumentException("expected PLURAL.GROUP, such as widgets.example.com");
        }
        return new NamespaceOrCrd(etcdPrefix, ObjectKey.CRDS, name);
    }

    /** The inverse of {@link #key()}. */
    public static NamespaceOrCrd ofKey(byte[] key) {
        Matcher parts = KEY.matcher(new String(key, UTF_8));
        if (!parts.matches()) {
            throw new IllegalArgumentException("not the key of a namespace or a CRD");
        }
        String resource = parts.group(2).equals(ObjectKey.NAMESPACES) ? ObjectKey.NAMESPACES : ObjectKey.CRDS;
        return new NamespaceOrCrd(parts.group(1), resource, parts.group(3));
    }

    public byte[] key() {
        return registry.keyOf(object);
    }

    /** The prefix of all keys of the API server. */
    public byte[] prefix() {
        return registry.prefix().getBytes(UTF_8);
    }

    Registry registry() {
        return registry;
    }

    ObjectKey object() {
        return object;
    }

    boolean isNamespace() {
        return object.is(ObjectKey.NAMESPACES);
    }

    /** Whether an object is in this namespace, or is a resource of this CRD. */
    boolean contains(ObjectKey other) {
        return object.name().equals(isNamespace() ? other.namespace() : other.resource());
    }

    StoredObject read(byte[] value) {
        return StoredObject.of(object, value);
    }

    /** Whether a value of the key is known to be marked for deletion. */
    public boolean isTerminating(byte[] value) {
        return read(value).isTerminating();
    }

    public Presence presence(@Nullable KeyValue now, byte[] oldValue) {
        if (now == null) {
            return Presence.MISSING;
        }
        StoredObject current = read(now.value());
        if (current.isTerminating()) {
            return Presence.TERMINATING;
        }
        boolean same = current.isReadable() ? current.isSameAs(read(oldValue)) : Arrays.equals(now.value(), oldValue);
        return same ? Presence.SAME : Presence.OTHER;
    }

    /** The refusal for {@link Presence#TERMINATING}. */
    public Refusal stillTerminating() {
        return new Refusal(this + " is still terminating. Wait until it is gone, and run the command again; '"
                + kubectl("describe") + "' shows what it waits for");
    }

    /** The refusal for {@link Presence#OTHER}. The revision is needed, because a second deletion hides the first. */
    public Refusal createdAnew(long revision) {
        return new Refusal(this + " exists again, as a new object. To replace it, save what you need from it, run '"
                + kubectl("delete") + "', wait until it is gone, and run the command again with --to " + revision);
    }

    private String kubectl(String verb) {
        return "kubectl " + verb + (isNamespace() ? " namespace " : " crd ") + object.name();
    }

    @Override
    public String toString() {
        return (isNamespace() ? "the namespace " : "the CRD ") + object.name();
    }
}
