/** Connections, logins, failover and event streams. Not part of the public API. */
@NullMarked
package dev.paxoskv.client.internal.http;

import org.jspecify.annotations.NullMarked;
