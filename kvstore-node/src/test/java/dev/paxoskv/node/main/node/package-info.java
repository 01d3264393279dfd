@NullMarked
package dev.paxoskv.node.main.node;

import org.jspecify.annotations.NullMarked;
