/**
 * The continuous archive: snapshots and the chosen log, in a directory or a bucket. {@link
 * dev.paxoskv.node.tools.backup.archive.Archiver} writes it, and {@link dev.paxoskv.node.tools.backup.archive.Archive} reads it.
 */
@NullMarked
package dev.paxoskv.node.tools.backup.archive;

import org.jspecify.annotations.NullMarked;
