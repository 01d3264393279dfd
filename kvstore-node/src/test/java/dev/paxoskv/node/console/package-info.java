/** Uses headless Chromium on the web console of three node processes, and on the site of the manual. */
@NullMarked
package dev.paxoskv.node.console;

import org.jspecify.annotations.NullMarked;
