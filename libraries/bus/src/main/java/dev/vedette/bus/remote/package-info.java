/**
 * Sends records between the members of a Hazelcast cluster. Input and output: the records of {@code
 * dev.vedette.wire.bus}. With a cluster secret, {@link dev.vedette.bus.remote.MemberBus} encrypts and authenticates
 * each record and rejects replays.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.bus.remote;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
