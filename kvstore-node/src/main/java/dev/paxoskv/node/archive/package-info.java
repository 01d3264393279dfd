/**
 * The continuous archive: snapshots and the chosen log, in a directory or a bucket. {@link
 * dev.paxoskv.node.archive.Archiver} writes it, and {@link dev.paxoskv.node.archive.Archive} reads it.
 */
@NullMarked
package dev.paxoskv.node.archive;

import org.jspecify.annotations.NullMarked;
