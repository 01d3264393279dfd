@NullMarked
package dev.paxoskv.node.platform.proxy;

import org.jspecify.annotations.NullMarked;
