/** Takes over a running etcd. Jobs run {@code paxoskv follow}, and the operator stops etcd and moves its Services. */
@NullMarked
package dev.paxoskv.operator.takeover;

import org.jspecify.annotations.NullMarked;
