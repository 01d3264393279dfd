package dev.paxoskv.node.port.gateway;

/** Where a call of the JSON gateway sends its messages. One thread at a time may send; the event loop writes. */
interface GatewayAnswer {

    /** Sends a complete response. */
    void send(int status, String contentType, byte[] body);

    /** Sends a line of a successful response, with its line end. */
    void sendPart(byte[] part);

    /** Ends a response that was sent in parts. */
    void end();

    /** Returns whether the client reads as fast as parts are sent. */
    boolean isReady();

    /** Sets callbacks on the event loop: for when the client can receive more, and for when it disconnects. */
    void onChange(Runnable ready, Runnable gone);

    /** Runs a task on the event loop, after everything that was sent before. */
    void execute(Runnable task);
}
