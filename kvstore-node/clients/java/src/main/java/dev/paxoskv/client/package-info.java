/** The Java client. Start with {@link dev.paxoskv.client.PaxosKvClient}. */
@NullMarked
package dev.paxoskv.client;

import org.jspecify.annotations.NullMarked;
