@NullMarked
package dev.paxoskv.node.cli.common;

import org.jspecify.annotations.NullMarked;
