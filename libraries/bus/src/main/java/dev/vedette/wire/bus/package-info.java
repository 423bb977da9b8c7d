/**
 * The addresses on the Vert.x event bus, and the records that applications may send and receive there.
 *
 * <p>Records such as {@link dev.vedette.wire.bus.NodeStatus} and {@link dev.vedette.wire.bus.SentinelEvent} travel as
 * JSON between the servers, sentinels and consoles of a Hazelcast cluster. All records are immutable.
 */
@NullMarked
package dev.vedette.wire.bus;

import org.jspecify.annotations.NullMarked;
