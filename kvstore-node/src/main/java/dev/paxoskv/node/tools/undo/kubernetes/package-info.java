/**
 * Plans the return of a deleted Kubernetes namespace or CRD from two states of the API server's store. It does no I/O of its
 * own, and changes no value.
 */
@NullMarked
package dev.paxoskv.node.tools.undo.kubernetes;

import org.jspecify.annotations.NullMarked;
