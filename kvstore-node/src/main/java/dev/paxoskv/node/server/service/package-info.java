/**
 * The rules of the product, for all protocols: permissions, consistency, audit, metrics and the threads for long reads. Each
 * call has a {@link dev.paxoskv.node.server.service.RequestContext}.
 *
 * <p>Any thread may call, and no call blocks unless it says so. A call can throw or fail its future. An error of the store is a
 * {@code StoreException}. A future can complete on a thread of the node, which must not be blocked.
 */
@NullMarked
package dev.paxoskv.node.server.service;

import org.jspecify.annotations.NullMarked;
