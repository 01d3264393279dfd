@NullMarked
package dev.paxoskv.node.cli.s3;

import org.jspecify.annotations.NullMarked;
