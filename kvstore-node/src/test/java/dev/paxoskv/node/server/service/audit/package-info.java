@NullMarked
package dev.paxoskv.node.server.service.audit;

import org.jspecify.annotations.NullMarked;
