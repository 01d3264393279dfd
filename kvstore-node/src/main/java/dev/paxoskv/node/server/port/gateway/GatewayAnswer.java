package dev.paxoskv.node.server.port.gateway;

import io.netty.buffer.ByteBufAllocator;

/** Where a call of the JSON gateway sends its messages. */
interface GatewayAnswer {

    /** Sends a complete response. Any thread. */
    void send(int status, String contentType, byte[] body);

    /**
     * Starts a message of a successful response. All its pieces form one body, one chunk of HTTP/1.1 or one frame of a WebSocket,
     * because simple clients parse each chunk or frame by itself. On the event loop.
     *
     * @param length the bytes of all its pieces
     * @param inStream whether more messages may follow
     */
    void beginMessage(long length, boolean inStream);

    /** Sends the next piece of that message. On the event loop. */
    void writePiece(byte[] piece, boolean isLast);

    /** Ends a response after its messages. On the event loop. */
    void end();

    /** Returns whether the client reads as fast as pieces are sent. Any thread. */
    boolean isWritable();

    /** Sets callbacks on the event loop: for when the client can receive more, and for when it disconnects. */
    void onChange(Runnable ready, Runnable gone);

    /** Runs a task on the event loop, after everything that was sent before. */
    void execute(Runnable task);

    /** The allocator of the connection. */
    ByteBufAllocator allocator();
}
