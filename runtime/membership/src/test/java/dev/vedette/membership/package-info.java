/** Tests of Hazelcast membership: invalid configuration files, TLS, and the reports of unreachable hosts. */
@NullMarked
package dev.vedette.membership;

import org.jspecify.annotations.NullMarked;
