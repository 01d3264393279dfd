package dev.paxoskv.node.data.codec;

import com.google.protobuf.Message;

/** Rejects unknown fields and values, which protobuf would ignore. */
final class UnknownFieldCheck {
    private UnknownFieldCheck() {}

    /** Checks that a part of a log command has no unknown fields. */
    static void require(Message part, String name) {
        if (part.getUnknownFields().getSerializedSize() > 0) {
            throw new UnknownCommandException("A " + name + " has fields that this version does not know: "
                    + part.getUnknownFields().asMap().keySet());
        }
    }

    /** Returns the exception for an unknown enum value. */
    static UnknownCommandException value(String name) {
        return new UnknownCommandException("a log command has a " + name + " that this version does not know");
    }
}
