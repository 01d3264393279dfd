package dev.paxoskv.node.packed;

/** A copy of a key and its value. */
public record Row(byte[] key, byte[] value) {}
