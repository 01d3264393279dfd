package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.Keys;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.ReadOptions;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.common.CommandFailure;
import java.util.List;

/** Names in the cluster, for completion. Without a cluster there are none. */
public final class ClusterNames {
    private static final int MAX_KEYS = 100;

    private ClusterNames() {}

    /** Returns the first keys with this prefix that one node knows, except those that a terminal cannot show. */
    public static List<String> keys(EndpointOptions endpoints, String prefix) {
        try (PaxosKvClient client = endpoints.client()) {
            return client
                    .list(
                            Keys.prefix(prefix),
                            new ReadOptions().stale().keysOnly().pageSize(MAX_KEYS))
                    .stream()
                    .limit(MAX_KEYS)
                    .map(Entry::key)
                    .filter(Bytes::isText)
                    .map(Bytes::text)
                    .toList();
        } catch (CommandFailure | PaxosKvException unavailable) {
            return List.of();
        }
    }

    public static List<String> members(EndpointOptions endpoints) {
        try (PaxosKvClient client = endpoints.client()) {
            return client.admin().cluster().configuration().members().stream()
                    .map(MemberInfo::name)
                    .toList();
        } catch (CommandFailure | PaxosKvException unavailable) {
            return List.of();
        }
    }
}
