/** Converts between protobuf and the model: messages of the peers, and commands of the state machine. */
@NullMarked
package dev.paxoskv.node.data.codec;

import org.jspecify.annotations.NullMarked;
