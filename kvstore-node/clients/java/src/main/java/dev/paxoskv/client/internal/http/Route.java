package dev.paxoskv.client.internal.http;

import java.net.URI;

/**
 * The way to one member. A host name with several addresses stands for as many members.
 *
 * @param address the index of an address of the host
 */
record Route(URI endpoint, int address) {}
