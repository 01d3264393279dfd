/**
 * The answers of a cluster, as immutable records. Ids of leases, members and clusters are 16 hexadecimal digits.
 *
 * <p>Later releases keep each accessor, but may add components to a record, and values to a text such as a state. So
 * read records with their accessors: their constructors and record patterns are not part of the compatibility promise.
 */
@NullMarked
package dev.paxoskv.client.model;

import org.jspecify.annotations.NullMarked;
