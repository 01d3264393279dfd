/** Applies the users, roles and classes of the spec to a cluster. */
@NullMarked
package dev.paxoskv.operator.users;

import org.jspecify.annotations.NullMarked;
