@NullMarked
package dev.paxoskv.node.cli.etcd;

import org.jspecify.annotations.NullMarked;
