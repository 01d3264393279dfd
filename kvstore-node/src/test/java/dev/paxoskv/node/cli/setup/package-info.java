@NullMarked
package dev.paxoskv.node.cli.setup;

import org.jspecify.annotations.NullMarked;
