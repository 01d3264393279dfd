package dev.paxoskv.node.tools.undo.kubernetes;

/**
 * The place of an object.
 *
 * @param resource as kubectl accepts it, such as {@code pods} or {@code widgets.example.com}
 * @param namespace empty for a cluster-wide object
 */
public record ObjectKey(String resource, String namespace, String name) {
    static final String NAMESPACES = "namespaces";
    static final String CRDS = "customresourcedefinitions.apiextensions.k8s.io";
    static final String SERVICES = "services";
    static final String CLAIMS = "persistentvolumeclaims";
    static final String VOLUMES = "persistentvolumes";
    static final String PODS = "pods";
    static final String NODES = "nodes";
    static final String SECRETS = "secrets";
    static final String RESOURCE_CLAIMS = "resourceclaims";
    static final String SNAPSHOT_CONTENTS = "volumesnapshotcontents.snapshot.storage.k8s.io";
    static final String GROUP_SNAPSHOT_CONTENTS = "volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io";

    static ObjectKey clusterWide(String resource, String name) {
        return new ObjectKey(resource, "", name);
    }

    boolean is(String other) {
        return resource.equals(other);
    }

    /** Of the built-in resources, only CRDs and APIServices have a group in their keys. */
    boolean hasGroup() {
        return resource.contains(".");
    }

    /** Returns another object of the same namespace. */
    ObjectKey sibling(String otherResource, String otherName) {
        return new ObjectKey(otherResource, namespace, otherName);
    }

    @Override
    public String toString() {
        return resource + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
