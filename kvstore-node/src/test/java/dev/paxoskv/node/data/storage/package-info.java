/** Tests that apply to all storage engines. */
@NullMarked
package dev.paxoskv.node.data.storage;

import org.jspecify.annotations.NullMarked;
