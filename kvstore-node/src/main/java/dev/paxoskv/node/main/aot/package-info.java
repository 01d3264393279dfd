/** A tool for the script that creates the AOT caches. */
@NullMarked
package dev.paxoskv.node.main.aot;

import org.jspecify.annotations.NullMarked;
