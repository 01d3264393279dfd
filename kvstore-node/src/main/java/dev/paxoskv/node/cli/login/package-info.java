/** Passwords and tokens of the client commands. */
@NullMarked
package dev.paxoskv.node.cli.login;

import org.jspecify.annotations.NullMarked;
