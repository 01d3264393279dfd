package dev.paxoskv.client.internal.http;

import java.io.InputStream;
import java.util.Map;

/**
 * The response to a request.
 *
 * @param status the status code
 * @param headers the headers, whose names ignore case
 * @param body the body; closing it before its end closes the connection
 */
public record HttpReply(int status, Map<String, String> headers, InputStream body) {}
