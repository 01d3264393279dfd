/** Encrypts snapshots and archives in the <a href="https://age-encryption.org/v1">age format</a>, with the library Jagged. */
@NullMarked
package dev.paxoskv.node.tools.backup.encryption;

import org.jspecify.annotations.NullMarked;
