package dev.paxoskv.node.server.api.decisions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;

/** A protocol on a port. */
interface Door extends AutoCloseable {
    String OK = "ok";

    /** A decision in the words of the table, and the body of the answer if it is JSON. */
    record Answer(String decision, JsonNode body) {
        Answer(String decision) {
            this(decision, MissingNode.getInstance());
        }
    }

    /** Whether this protocol has the request of a row. */
    boolean serves(Row row);

    /**
     * Sends the request of a row.
     *
     * @param authorization the value of this header; empty for none
     */
    Answer send(Row row, String authorization) throws Exception;

    @Override
    void close();
}
