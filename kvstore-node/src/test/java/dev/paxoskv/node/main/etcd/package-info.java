@NullMarked
package dev.paxoskv.node.main.etcd;

import org.jspecify.annotations.NullMarked;
