/** The audit log: who has logged in, which requests were rejected, and what administrators have changed. */
@NullMarked
package dev.paxoskv.node.server.service.audit;

import org.jspecify.annotations.NullMarked;
