/** {@code paxoskv compare}, and the options that connect a command to two stores. */
@NullMarked
package dev.paxoskv.node.cli.compare;

import org.jspecify.annotations.NullMarked;
