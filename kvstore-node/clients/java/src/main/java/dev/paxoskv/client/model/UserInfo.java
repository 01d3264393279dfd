package dev.paxoskv.client.model;

import java.util.List;

/** A user with the names of its roles. */
public record UserInfo(String name, boolean hasPassword, List<String> roles) {}
