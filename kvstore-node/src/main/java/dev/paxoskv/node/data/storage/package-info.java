/** The interfaces for durable storage and their guarantees, independent of the engine. */
@NullMarked
package dev.paxoskv.node.data.storage;

import org.jspecify.annotations.NullMarked;
