/** Uses the web console in headless Chromium, against three node processes. */
@NullMarked
package dev.paxoskv.node.console;

import org.jspecify.annotations.NullMarked;
