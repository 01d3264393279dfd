@NullMarked
package dev.paxoskv.node.api.admin;

import org.jspecify.annotations.NullMarked;
