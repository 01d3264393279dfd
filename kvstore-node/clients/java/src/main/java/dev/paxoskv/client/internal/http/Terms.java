package dev.paxoskv.client.internal.http;

/** The names of the settings that an error tells the user to fix. A command has other names than the library. */
public record Terms(String endpoints, String login, String tls) {
    public static final Terms LIBRARY = new Terms(
            "the list of endpoints", "password(user, password)", "the CA certificates and the client certificate");
}
