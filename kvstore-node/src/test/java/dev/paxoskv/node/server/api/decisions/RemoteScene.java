package dev.paxoskv.node.server.api.decisions;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;

/** The keys, leases and users of {@link Scene} on a real node. Its revisions only grow, so those of the rows move along. */
final class RemoteScene {
    private static final Pattern REVISION =
            Pattern.compile("(revision=|revision\":|\"rev\":|(?<!/log)[?&](?:token|at|from|to|undo)=)(\\d+)");

    private final Door rest;
    private long offset;

    RemoteScene(Door rest) {
        this.rest = rest;
    }

    void setUp() throws Exception {
        call("POST /auth/users {'name':'root'}", "PUT /auth/users/root/roles/root");
        call("POST /auth/users {'name':'guest','password':'" + Caller.PASSWORD + "'}");
        restoreUsers();
        restoreKeys();
    }

    /** Undoes what the request of a row may have changed. */
    void restoreAfter(Row row) throws Exception {
        if (row.rest().target().startsWith("/api/v1/auth")
                || row.etcd().method().startsWith("Auth/")) {
            restoreUsers();
        } else {
            restoreKeys();
        }
    }

    private void restoreUsers() throws Exception {
        call(
                "DELETE /auth/users/new",
                "DELETE /auth/roles/new",
                "DELETE /auth/roles/reads",
                "POST /auth/users {'name':'guest'}",
                "POST /auth/users {'name':'reader'}",
                "POST /auth/roles {'name':'reads'}",
                "PUT /auth/roles/reads/permissions?access=read&prefix=app/",
                "PUT /auth/users/reader/roles/reads",
                "POST /auth/enable");
    }

    private void restoreKeys() throws Exception {
        call("DELETE /leases/9");
        for (int lease = 1; lease <= 3; lease++) {
            call("POST /leases {'ttl':3600,'id':'" + lease + "'}");
        }
        offset = read("DELETE /kv?start=a&end=z").path("revision").asLong() - 1;
        call(
                "PUT /kv/app/a v",
                "PUT /kv/app/a v",
                "PUT /kv/secret v",
                "PUT /kv/app/leased?lease=1 v",
                "PUT /kv/app/lock/3?lease=3 v",
                "PUT /kv/app/new v",
                "POST /admin/compactions {'revision':" + (offset + 3) + "}",
                "PUT /admin/quotas?prefix=app/full/&max_bytes=1",
                "PUT /admin/classes/batch {'prefixes':['jobs/']}");
    }

    /** Replaces the revisions in a part of a request with those of this scene. */
    String withRevisions(String text) {
        return REVISION.matcher(text).replaceAll(found -> "$1" + (Long.parseLong(found.group(2)) + offset));
    }

    /** Many of these are rejected because there is nothing to undo. The rows notice if the scene is incomplete. */
    private void call(String... requests) throws Exception {
        for (String request : requests) {
            var _ = read(request);
        }
    }

    /** Sends a method, a target below {@code /api/v1}, and optionally a body with single quotes. */
    JsonNode read(String request) throws Exception {
        String[] words = request.replace('\'', '"').split(" ", 3);
        Row.Rest call = new Row.Rest(words[0], "/api/v1" + words[1], words.length > 2 ? words[2] : "");
        return rest.send(new Row(request, new Row.Etcd(Row.NONE, Row.NONE, ""), call, "", "", List.of()), "")
                .body();
    }
}
