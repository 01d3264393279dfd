package dev.paxoskv.node.cli.client;

import dev.paxoskv.node.cli.common.Console;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that sends requests to a cluster. It returns its exit code. */
public abstract class ClientCommand implements Callable<Integer> {
    protected final Console console;

    @Mixin
    protected final EndpointOptions endpoints = new EndpointOptions();

    protected ClientCommand(Console console) {
        this.console = console;
    }
}
