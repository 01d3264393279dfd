package dev.paxoskv.operator.api.v1alpha1;

/** Patterns in the schemas of several resources. */
final class Formats {

    /** Up to 99,999 of one of the units s, m, h, d. */
    static final String DURATION = "^[1-9][0-9]{0,4}[smhd]$";

    /** A DNS name in lower case, as a part of a pattern. */
    static final String DOMAIN = "[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*";

    private Formats() {}
}
