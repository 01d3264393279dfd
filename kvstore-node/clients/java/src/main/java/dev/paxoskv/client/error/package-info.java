/** The errors of requests. All are unchecked. */
@NullMarked
package dev.paxoskv.client.error;

import org.jspecify.annotations.NullMarked;
