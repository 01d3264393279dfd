/** The locations where commands read and write snapshots: files, pipes, and objects in S3 buckets. */
@NullMarked
package dev.paxoskv.node.tools.backup.location;

import org.jspecify.annotations.NullMarked;
