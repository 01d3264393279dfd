/** Renews leases, and waits for locks. Not part of the public API. */
@NullMarked
package dev.paxoskv.client.internal.lease;

import org.jspecify.annotations.NullMarked;
