@NullMarked
package dev.paxoskv.node.cli.location;

import org.jspecify.annotations.NullMarked;
