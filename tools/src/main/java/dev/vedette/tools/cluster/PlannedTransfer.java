package dev.vedette.tools.cluster;

/** Slots that move to {@code target}, or that are backed up if it is empty. */
public record PlannedTransfer(String source, String target, int slots, long keys, String ranges) {}
