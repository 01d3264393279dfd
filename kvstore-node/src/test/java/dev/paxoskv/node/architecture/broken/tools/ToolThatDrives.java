package dev.paxoskv.node.architecture.broken.tools;

import dev.paxoskv.node.architecture.broken.server.replica.Driver;

/** A tool must not use the server. */
public record ToolThatDrives(Driver driver) {}
