@NullMarked
package dev.paxoskv.node.service.audit;

import org.jspecify.annotations.NullMarked;
