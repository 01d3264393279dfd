/** Chooses the forward proxy for requests to services outside of the cluster: buckets, their logins, and identity providers. */
@NullMarked
package dev.paxoskv.node.platform.proxy;

import org.jspecify.annotations.NullMarked;
