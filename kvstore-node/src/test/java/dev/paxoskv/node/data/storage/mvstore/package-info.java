/** Tests that the default storage engine keeps acknowledged data after crashes and disk failures. */
@NullMarked
package dev.paxoskv.node.data.storage.mvstore;

import org.jspecify.annotations.NullMarked;
