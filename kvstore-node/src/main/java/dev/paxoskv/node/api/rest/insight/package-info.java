/** The routes that show what is in the store and who uses it. */
@NullMarked
package dev.paxoskv.node.api.rest.insight;

import org.jspecify.annotations.NullMarked;
