/** Checks the models of the protocol in {@code src/test/resources/models} with Spin. */
@NullMarked
package dev.paxoskv.node.models;

import org.jspecify.annotations.NullMarked;
