/** Reads and writes snapshots and archives in S3 buckets, with the AWS SDK. */
@NullMarked
package dev.paxoskv.node.cli.s3;

import org.jspecify.annotations.NullMarked;
