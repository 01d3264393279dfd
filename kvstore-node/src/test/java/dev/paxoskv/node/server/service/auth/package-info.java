@NullMarked
package dev.paxoskv.node.server.service.auth;

import org.jspecify.annotations.NullMarked;
