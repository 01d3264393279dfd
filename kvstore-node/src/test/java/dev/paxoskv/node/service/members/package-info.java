@NullMarked
package dev.paxoskv.node.service.members;

import org.jspecify.annotations.NullMarked;
