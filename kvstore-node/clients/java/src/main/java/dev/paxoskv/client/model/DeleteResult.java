package dev.paxoskv.client.model;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;

/**
 * The result of deleting a range.
 *
 * @param deleted the number of keys
 * @param revision the revision of the store afterwards
 */
public record DeleteResult(@JsonFormat(shape = NUMBER) long deleted, long revision) {}
