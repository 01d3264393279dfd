/** Knows which optional features of the operating system this process lacks. */
@NullMarked
package dev.paxoskv.node.platform.host;

import org.jspecify.annotations.NullMarked;
