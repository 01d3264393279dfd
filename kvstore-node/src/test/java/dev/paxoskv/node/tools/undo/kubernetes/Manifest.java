package dev.paxoskv.node.tools.undo.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.Wire;
import java.util.function.Consumer;

/**
 * An object as an API server stores it in JSON. Each method returns a copy.
 *
 * @param path its key without the prefix
 */
public record Manifest(String path, ObjectNode json, boolean isEncrypted) {

    /** Its UID follows from its path. */
    public static Manifest of(String kind, String path) {
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", kind);
        json.putObject("metadata")
                .put("name", path.substring(path.lastIndexOf('/') + 1))
                .put("uid", "uid:" + path);
        return new Manifest(path, json, false);
    }

    public static Manifest namespace(String name) {
        return of("Namespace", "namespaces/" + name);
    }

    public static Manifest crd(String name) {
        return of("CustomResourceDefinition", "apiextensions.k8s.io/customresourcedefinitions/" + name)
                .with("/spec", "{'scope': 'Namespaced', 'versions': [{'name': 'v1'}]}");
    }

    /** It has one replica, whose claim is {@code data-NAME-0}. */
    public static Manifest statefulSet(String name) {
        return of("StatefulSet", "statefulsets/" + name)
                .with("/spec", "{'replicas': 1, 'volumeClaimTemplates': [{'metadata': {'name': 'data'}}]}");
    }

    public static Manifest claim(String name, String volume) {
        return of("PersistentVolumeClaim", "persistentvolumeclaims/" + name)
                .with("/spec", "{'volumeName': '" + volume + "'}");
    }

    public static Manifest service(String name, String spec) {
        return of("Service", "services/specs/" + name).with("/spec", spec);
    }

    /** A ResourceClaim with one device, of which these fields are given. */
    public static Manifest deviceClaim(String name, String fields) {
        return of("ResourceClaim", "resourceclaims/" + name)
                .with("/status/allocation/devices", "{'results': [{'driver': 'd', 'pool': 'n1', " + fields + "}]}");
    }

    /** A pod that runs on the node {@code n1}. */
    public static Manifest runningPod(String name) {
        return of("Pod", "pods/" + name).with("/spec", "{'nodeName': 'n1'}").with("/status", "{'phase': 'Running'}");
    }

    /** Returns the retained volume of this claim. */
    public Manifest volume() {
        return of(
                        "PersistentVolume",
                        "persistentvolumes/" + json.at("/spec/volumeName").asText())
                .with("/spec", "{'persistentVolumeReclaimPolicy': 'Retain'}")
                .with("/spec/claimRef", "{'namespace': 'shop', 'name': '" + name() + "', 'uid': '" + uid() + "'}");
    }

    /** Sets fields, which are JSON with single quotes. */
    public Manifest with(String pointer, String fields) {
        JsonNode added = Wire.tree(fields.replace('\'', '"').getBytes(UTF_8));
        return changed(copy -> (pointer.isEmpty() ? copy : copy.withObject(pointer)).setAll((ObjectNode) added));
    }

    public Manifest ownedBy(Manifest owner) {
        return ownedBy(owner, false);
    }

    public Manifest controlledBy(Manifest owner) {
        return ownedBy(owner, true);
    }

    private Manifest ownedBy(Manifest owner, boolean isController) {
        return changed(copy -> copy.withArray("/metadata/ownerReferences")
                .addObject()
                .put("kind", owner.json.path("kind").asText())
                .put("name", owner.name())
                .put("uid", owner.uid())
                .put("controller", isController));
    }

    public Manifest terminating() {
        return with("/metadata", "{'deletionTimestamp': '2026-03-01T10:42:00Z'}");
    }

    /** Returns another object with the same name. */
    public Manifest anew() {
        return with("/metadata", "{'uid': 'new-" + uid() + "'}");
    }

    public Manifest encrypted() {
        return new Manifest(path, json, true);
    }

    private Manifest changed(Consumer<ObjectNode> change) {
        ObjectNode copy = json.deepCopy();
        change.accept(copy);
        return new Manifest(path, copy, isEncrypted);
    }

    private String name() {
        return json.at("/metadata/name").asText();
    }

    private String uid() {
        return json.at("/metadata/uid").asText();
    }

    public String key() {
        return "/registry/" + path;
    }

    public String value() {
        return isEncrypted ? "k8s:enc:aescbc:v1:key1:" + json.hashCode() : json.toString();
    }
}
