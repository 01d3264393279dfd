/** {@code paxoskv etcd}: translates the flags, variables and file of etcd to the settings of a node. */
@NullMarked
package dev.paxoskv.node.main.etcd;

import org.jspecify.annotations.NullMarked;
