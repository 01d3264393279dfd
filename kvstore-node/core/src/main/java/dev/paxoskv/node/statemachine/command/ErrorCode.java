package dev.paxoskv.node.statemachine.command;

/**
 * The error of a command or read. If etcd has the same error, the message is exactly etcd's, because its clients distinguish
 * errors by code and message.
 */
public enum ErrorCode {
    KEY_NOT_PROVIDED(Status.INVALID_ARGUMENT, "etcdserver: key is not provided"),
    KEY_NOT_FOUND(Status.INVALID_ARGUMENT, "etcdserver: key not found"),
    VALUE_PROVIDED(Status.INVALID_ARGUMENT, "etcdserver: value is provided"),
    LEASE_PROVIDED(Status.INVALID_ARGUMENT, "etcdserver: lease is provided"),
    TOO_MANY_OPERATIONS(Status.INVALID_ARGUMENT, "etcdserver: too many operations in txn request"),
    DUPLICATE_KEY(Status.INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request"),
    INVALID_SORT_OPTION(Status.INVALID_ARGUMENT, "etcdserver: invalid sort option"),
    REQUEST_TOO_LARGE(Status.INVALID_ARGUMENT, "etcdserver: request is too large"),
    /** As {@link #REQUEST_TOO_LARGE} to an etcd client: the key is longer than {@link Limits#maxKeyBytes()}. */
    KEY_TOO_LARGE(Status.INVALID_ARGUMENT, "etcdserver: request is too large"),
    /** As {@link #REQUEST_TOO_LARGE} to an etcd client: the value is longer than {@link Limits#maxValueBytes()}. */
    VALUE_TOO_LARGE(Status.INVALID_ARGUMENT, "etcdserver: request is too large"),
    COMPACTED(Status.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"),
    FUTURE_REVISION(Status.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"),
    LEASE_NOT_FOUND(Status.NOT_FOUND, "etcdserver: requested lease not found"),
    LEASE_EXISTS(Status.FAILED_PRECONDITION, "etcdserver: lease already exists"),
    LEASE_TTL_TOO_LARGE(Status.OUT_OF_RANGE, "etcdserver: too large lease TTL"),
    /** There are {@code LeaseTable.MAX_LEASES} leases. */
    TOO_MANY_LEASES(Status.RESOURCE_EXHAUSTED, "too many leases: revoke some, or attach more keys to each"),
    NO_SPACE(Status.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),
    /** The session has more bytes of unacknowledged replies than {@link ReplayRules#keptReplyLimit}. */
    TOO_MANY_REQUESTS(Status.RESOURCE_EXHAUSTED, "etcdserver: too many requests"),
    /** The put would exceed a {@code Quota}. */
    QUOTA_EXCEEDED(
            Status.RESOURCE_EXHAUSTED,
            "quota exceeded: delete keys with the same prefix, or ask an administrator for a larger quota"),
    INVALID_QUOTA(Status.INVALID_ARGUMENT, "invalid quota: limit the keys, the bytes or both, to 1 or more"),
    QUOTA_NOT_FOUND(Status.NOT_FOUND, "quota not found"),
    TOO_MANY_QUOTAS(Status.RESOURCE_EXHAUSTED, "too many quotas: remove some, or use shorter prefixes"),
    /** {@link RequestClass#problem()} has the cause. */
    INVALID_CLASS(Status.INVALID_ARGUMENT, "invalid class"),
    CLASS_NOT_FOUND(Status.NOT_FOUND, "there is no class with this name"),
    TOO_MANY_CLASSES(Status.RESOURCE_EXHAUSTED, "too many classes: remove some, or let several users share one"),
    /** The reply would exceed its limit; nothing was changed. */
    REPLY_TOO_LARGE(
            Status.RESOURCE_EXHAUSTED,
            "reply is too large: request fewer keys, with a limit or a narrower range, or only the keys"),
    /** The command would examine more than {@link Limits#maxExaminedKeys()} or {@link Limits#MAX_EXAMINED_BYTES}; nothing was changed. */
    TOO_MANY_KEYS(
            Status.RESOURCE_EXHAUSTED,
            "request examines too many keys: use narrower ranges, fewer conditions, or separate requests."
                    + " A write may examine 100,000 keys and 256 MiB of values"),
    /** The token is not the next revision: another write came first. */
    TOKEN_CONFLICT(Status.FAILED_PRECONDITION, "token conflict"),
    AUTH_NOT_ENABLED(Status.FAILED_PRECONDITION, "etcdserver: authentication is not enabled"),
    ROOT_USER_NOT_FOUND(Status.FAILED_PRECONDITION, "etcdserver: root user does not exist"),
    ROOT_ROLE_NOT_GRANTED(Status.FAILED_PRECONDITION, "etcdserver: root user does not have root role"),
    /** Also the error for a client that has not logged in. */
    USER_NAME_EMPTY(Status.INVALID_ARGUMENT, "etcdserver: user name is empty"),
    USER_EXISTS(Status.FAILED_PRECONDITION, "etcdserver: user name already exists"),
    USER_NOT_FOUND(Status.FAILED_PRECONDITION, "etcdserver: user name not found"),
    TOO_MANY_USERS(Status.RESOURCE_EXHAUSTED, "too many users: delete some, or let applications share one"),
    ROLE_NAME_EMPTY(Status.INVALID_ARGUMENT, "etcdserver: role name is empty"),
    ROLE_EXISTS(Status.FAILED_PRECONDITION, "etcdserver: role name already exists"),
    ROLE_NOT_FOUND(Status.FAILED_PRECONDITION, "etcdserver: role name not found"),
    ROLE_NOT_GRANTED(Status.FAILED_PRECONDITION, "etcdserver: role is not granted to the user"),
    TOO_MANY_ROLES(Status.RESOURCE_EXHAUSTED, "too many roles: delete some"),
    PERMISSION_NOT_GRANTED(Status.FAILED_PRECONDITION, "etcdserver: permission is not granted to the role"),
    PERMISSION_NOT_GIVEN(Status.INVALID_ARGUMENT, "etcdserver: permission not given"),
    TOO_MANY_PERMISSIONS(Status.RESOURCE_EXHAUSTED, "too many permissions of one role: use larger ranges"),
    /** A permission without keys, or a change that would leave the cluster without the user or the role root. */
    INVALID_AUTH_MANAGEMENT(Status.INVALID_ARGUMENT, "etcdserver: invalid auth management"),
    LOGIN_FAILED(Status.INVALID_ARGUMENT, "etcdserver: authentication failed, invalid user ID or password"),
    /** etcd gives this error no status. */
    USER_WITHOUT_PASSWORD(Status.UNKNOWN, "auth: authentication failed, password was given for no password user"),
    INVALID_TOKEN(Status.UNAUTHENTICATED, "etcdserver: invalid auth token"),
    PERMISSION_DENIED(Status.PERMISSION_DENIED, "etcdserver: permission denied"),
    FENCED(Status.UNAVAILABLE, "an administrator has fenced this cluster with the alarm CORRUPT, so nothing was done"),
    INVALID_FENCE(
            Status.INVALID_ARGUMENT,
            "the alarm CORRUPT needs an invented member id, such as 1: not 0, not that of a member, and only one at a time"),
    FOLLOWING(
            Status.UNAVAILABLE, "this cluster follows an etcd, so nothing was done: write to etcd until the cut-over"),
    SEALED(Status.UNAVAILABLE, "the cut-over from etcd is not finished, so nothing was done: retry"),
    NOT_FOLLOWING(Status.FAILED_PRECONDITION, "this cluster is live, and follows no etcd"),
    FOLLOW_CONFLICT(Status.FAILED_PRECONDITION, "the state of following does not allow this: read the status"),
    INVALID_FOLLOW_REQUEST(Status.INVALID_ARGUMENT, "the request of the follower is malformed"),
    COPY_DIFFERS(Status.INVALID_ARGUMENT, "the revisions do not fit the stored keys"),
    /** Also the error for the session of another user. */
    SESSION_ENDED(
            Status.UNKNOWN,
            "the client session has ended: this attempt did nothing, and the outcome of earlier ones is unknown"),
    SESSION_FULL(
            Status.RESOURCE_EXHAUSTED,
            "the client session has too many stored results: finish its oldest write, and retry with a higher mark"),
    RESULT_RELEASED(
            Status.UNKNOWN,
            "the sequence is below the session's mark: this attempt did nothing, and the outcome of earlier ones is unknown"),
    SEQUENCE_REUSED(Status.INVALID_ARGUMENT, "the sequence belongs to another request: give each write a new one"),
    INVALID_REQUEST_ID(
            Status.INVALID_ARGUMENT,
            "X-KV-Once must be given once, as SESSION/SEQUENCE/MARK with a mark of at most the sequence, such as 1f3a/7/5"),
    /** Never the result of a command in the log. */
    METADATA_TOO_LARGE(
            Status.RESOURCE_EXHAUSTED,
            "users, roles, quotas and classes have filled their memory: remove some, or raise the heap of all members"),

    // One error, the lack of a feature level, under the names that kept replies store and that REST shows as its codes.
    LEASES_UNAVAILABLE("leases"),
    AUTH_UNAVAILABLE("users and roles"),
    QUOTAS_UNAVAILABLE("quotas"),
    CLASSES_UNAVAILABLE("classes"),
    LARGE_REQUESTS_UNAVAILABLE("large requests"),
    FENCE_UNAVAILABLE("the fence"),
    COPIED_USERS_UNAVAILABLE("copied users"),
    EVIDENCE_UNAVAILABLE("the record of a cut-over"),
    SESSIONS_UNAVAILABLE("exactly-once writes");

    /** The class of an error; the names are those of gRPC's status codes. */
    public enum Status {
        INVALID_ARGUMENT,
        OUT_OF_RANGE,
        NOT_FOUND,
        RESOURCE_EXHAUSTED,
        FAILED_PRECONDITION,
        PERMISSION_DENIED,
        UNAUTHENTICATED,
        UNAVAILABLE,
        UNKNOWN
    }

    private final Status status;
    private final String message;
    private final boolean lacksLevel;

    ErrorCode(Status status, String message) {
        this.status = status;
        this.message = message;
        this.lacksLevel = false;
    }

    ErrorCode(String feature) {
        this.status = Status.FAILED_PRECONDITION;
        this.message = "the cluster has not reached the feature level for " + feature
                + ": finish the upgrade of all members, and retry";
        this.lacksLevel = true;
    }

    /** Whether {@link FeatureGate} has rejected an operation that a higher feature level allows. */
    public boolean lacksLevel() {
        return lacksLevel;
    }

    /** The class of this error. */
    public Status status() {
        return status;
    }

    /** The message for clients. */
    public String message() {
        return message;
    }
}
