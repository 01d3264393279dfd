@NullMarked
package dev.paxoskv.node.archive.s3;

import org.jspecify.annotations.NullMarked;
