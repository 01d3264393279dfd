package dev.paxoskv.node.api.rest.insight;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.node.api.rest.request.Utf8;
import dev.paxoskv.node.browse.Place;
import org.jspecify.annotations.Nullable;

/** The ways in which answers name keys. */
final class KeysJson {
    private KeysJson() {}

    record Key(@Nullable String key, @Nullable String keyBase64) {
        Key(byte[] key) {
            this(Utf8.textOrNull(key), Utf8.base64OrNull(key));
        }
    }

    record Prefix(@Nullable String prefix, @Nullable String prefixBase64) {
        Prefix(byte[] prefix) {
            this(Utf8.textOrNull(prefix), Utf8.base64OrNull(prefix));
        }
    }

    record KeyOrPrefix(
            @JsonUnwrapped @Nullable Key key,
            @JsonUnwrapped @Nullable Prefix prefix) {
        KeyOrPrefix(Place place) {
            this(place.prefix() ? null : new Key(place.bytes()), place.prefix() ? new Prefix(place.bytes()) : null);
        }
    }
}
