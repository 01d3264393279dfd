/** Decodes and shows the objects that a Kubernetes API server stores. */
@NullMarked
package dev.paxoskv.node.data.kubernetes;

import org.jspecify.annotations.NullMarked;
