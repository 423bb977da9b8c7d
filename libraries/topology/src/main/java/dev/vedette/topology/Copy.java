package dev.vedette.topology;

/**
 * One node's copy of a shard's data. The node draws a new copy id whenever it may hold less than it has acknowledged,
 * so a copy that still exists has everything that it ever acknowledged.
 */
public record Copy(String nodeId, String copyId) implements Comparable<Copy> {

    @Override
    public int compareTo(Copy other) {
        int byNode = nodeId.compareTo(other.nodeId);
        return byNode != 0 ? byNode : copyId.compareTo(other.copyId);
    }
}
