/** Reads small files, durations and names as people write them, for all programs of the project. Not an API. */
@NullMarked
package dev.paxoskv.client.internal.input;

import org.jspecify.annotations.NullMarked;
