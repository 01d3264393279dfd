/** Client authentication with passwords, tokens and certificates, and the store with the permissions of one client. */
@NullMarked
package dev.paxoskv.node.server.service.auth;

import org.jspecify.annotations.NullMarked;
