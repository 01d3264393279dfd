/** The rules for certificates, keys and revocation lists that clients, nodes and the operator share. Not an API. */
@NullMarked
package dev.paxoskv.client.internal.tls;

import org.jspecify.annotations.NullMarked;
