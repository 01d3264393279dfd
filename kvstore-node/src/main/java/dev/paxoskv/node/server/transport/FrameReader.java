package dev.paxoskv.node.server.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.peer.v1.Frame;
import dev.paxoskv.peer.v1.PeerMessage;
import java.util.ArrayList;
import java.util.List;

/** Joins the parts that a {@link FrameWriter} sends on one stream. */
final class FrameReader {
    private ByteString begun = ByteString.EMPTY;

    /**
     * Returns the messages that are complete with a frame.
     *
     * @throws MalformedException if the parts are too large, or are no message
     */
    List<PeerMessage> messages(Frame frame, int maxMessageBytes) {
        begun = begun.concat(frame.getPart());
        if (begun.size() > maxMessageBytes) {
            throw new MalformedException("a message in parts has more than " + maxMessageBytes + " bytes");
        }
        if (!frame.getLastPart()) {
            return frame.getMessagesList();
        }
        List<PeerMessage> messages = new ArrayList<>(frame.getMessagesList());
        try {
            messages.addFirst(PeerMessage.parseFrom(begun));
        } catch (InvalidProtocolBufferException damaged) {
            throw new MalformedException("cannot parse a message in parts", damaged);
        }
        begun = ByteString.EMPTY;
        return messages;
    }
}
