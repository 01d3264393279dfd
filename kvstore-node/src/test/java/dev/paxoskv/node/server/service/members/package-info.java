@NullMarked
package dev.paxoskv.node.server.service.members;

import org.jspecify.annotations.NullMarked;
