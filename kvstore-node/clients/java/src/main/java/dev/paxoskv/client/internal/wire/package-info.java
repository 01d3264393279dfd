/** The JSON of {@code /api/v1} for the server and its clients, and the records that users of the library do not see. */
@NullMarked
package dev.paxoskv.client.internal.wire;

import org.jspecify.annotations.NullMarked;
