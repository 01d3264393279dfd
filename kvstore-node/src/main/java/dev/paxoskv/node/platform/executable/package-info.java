/** What only the native executable needs: the rules of its build, and what the launcher and the JVM do otherwise. */
@NullMarked
package dev.paxoskv.node.platform.executable;

import org.jspecify.annotations.NullMarked;
