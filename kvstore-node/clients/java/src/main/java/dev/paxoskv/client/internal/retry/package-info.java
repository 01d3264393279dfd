/** The retry policy of the client, the commands and the node. Not part of the public API. */
@NullMarked
package dev.paxoskv.client.internal.retry;

import org.jspecify.annotations.NullMarked;
