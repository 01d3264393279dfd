@NullMarked
package dev.paxoskv.node.tools.backup.s3;

import org.jspecify.annotations.NullMarked;
