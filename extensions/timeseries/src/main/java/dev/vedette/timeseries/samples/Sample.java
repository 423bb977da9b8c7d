package dev.vedette.timeseries.samples;

/** A timestamp in milliseconds, and its value. */
public record Sample(long time, double value) {}
