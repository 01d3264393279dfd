package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Settings;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Chooses the scheme for endpoints that have none. Certificates mean https. */
public final class DefaultScheme {
    private DefaultScheme() {}

    /**
     * Reads a list of endpoints. A flawed setting for a certificate never selects plain text for another machine.
     *
     * @param wantsTls whether the settings for these endpoints mean https
     */
    public static List<URI> apply(String list, boolean wantsTls, Settings settings) {
        List<URI> nodes = Addresses.parseAll(list, wantsTls);
        Optional<String> flaw = !wantsTls && Endpoints.leavesSchemeOpen(list, Addresses.OPTIONS)
                ? settings.flawOfCertificates()
                : Optional.empty();
        if (flaw.isPresent()) {
            throw new CommandFailure(
                    ExitCode.USAGE, flaw.get() + "\nCorrect or remove it, or write https:// or http:// before " + list);
        }
        return nodes;
    }
}
