package dev.paxoskv.node.architecture.broken.server;

import dev.paxoskv.node.architecture.broken.tools.ToolThatDrives;

/** The server must not use a tool. */
public record ServerWithTool(ToolThatDrives tool) {}
