@NullMarked
package dev.paxoskv.node.proxy;

import org.jspecify.annotations.NullMarked;
