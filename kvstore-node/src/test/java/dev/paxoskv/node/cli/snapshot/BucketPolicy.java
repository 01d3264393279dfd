package dev.paxoskv.node.cli.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** An IAM policy for a {@link FakeBucket}. A right is an action and its resource: a bucket, or all of its objects. */
public final class BucketPolicy {
    /** The parameters that do not select an operation. */
    private static final Set<String> OPTIONS = Set.of("prefix", "delimiter", "max-keys", "continuation-token");

    /** Other operations need a right that no policy has. */
    private static final Map<String, String> ACTIONS = Map.of(
            "GET bucket [list-type]", "s3:ListBucket",
            "GET bucket [uploads]", "s3:ListBucketMultipartUploads",
            "GET object []", "s3:GetObject",
            "HEAD object []", "s3:GetObject",
            "PUT object []", "s3:PutObject",
            "POST object [uploads]", "s3:PutObject",
            "PUT object [partNumber, uploadId]", "s3:PutObject",
            "POST object [uploadId]", "s3:PutObject",
            "DELETE object []", "s3:DeleteObject",
            "DELETE object [uploadId]", "s3:AbortMultipartUpload");

    private final Set<String> granted = new HashSet<>();
    private final Set<String> needed = ConcurrentHashMap.newKeySet();

    public BucketPolicy(String json) throws IOException {
        for (JsonNode statement : new ObjectMapper().readTree(json).path("Statement")) {
            if (!statement.path("Effect").asText().equals("Allow") || statement.has("Condition")) {
                throw new IllegalArgumentException("unsupported: " + statement);
            }
            statement
                    .path("Action")
                    .forEach(action -> granted.add(
                            action.asText() + " " + statement.path("Resource").asText()));
        }
    }

    boolean allows(String method, String path, Set<String> parameters) {
        String[] parts = path.split("/", 3);
        boolean ofObject = parts.length == 3 && !parts[2].isEmpty();
        Set<String> selectors = new TreeSet<>(parameters);
        selectors.removeAll(OPTIONS);
        String operation = method + (ofObject ? " object " : " bucket ") + selectors;
        String right =
                ACTIONS.getOrDefault(operation, operation) + " arn:aws:s3:::" + parts[1] + (ofObject ? "/*" : "");
        needed.add(right);
        return granted.contains(right);
    }

    public Set<String> granted() {
        return Set.copyOf(granted);
    }

    /** The rights of all requests so far, including the denied ones. */
    public Set<String> needed() {
        return Set.copyOf(needed);
    }
}
