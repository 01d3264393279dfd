@NullMarked
package dev.paxoskv.node.service.auth;

import org.jspecify.annotations.NullMarked;
