@NullMarked
package dev.paxoskv.node.data.storage.versions;

import org.jspecify.annotations.NullMarked;
