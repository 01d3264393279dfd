/** Reads and writes snapshots and archives in S3 buckets, with the AWS SDK. */
@NullMarked
package dev.paxoskv.node.tools.backup.s3;

import org.jspecify.annotations.NullMarked;
