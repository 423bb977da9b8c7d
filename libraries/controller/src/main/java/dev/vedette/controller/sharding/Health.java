package dev.vedette.controller.sharding;

/** How sure a voter is that a node has failed, in increasing order. */
public enum Health {
    /** The node replies, or has not been unresponsive for long enough. */
    UP,
    /** The node's process has ended: its port refuses connections, or another node replies there. */
    GONE,
    /** The node has not replied for {@code cluster-node-timeout}. */
    DOWN
}
