/** TLS: certificates from PEM files, which can change while a process runs, and the gRPC ports that they secure. */
@NullMarked
package dev.paxoskv.node.platform.tls;

import org.jspecify.annotations.NullMarked;
