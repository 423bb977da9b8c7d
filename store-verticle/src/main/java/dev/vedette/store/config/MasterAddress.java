package dev.vedette.store.config;

/** The master's address, as set by {@code replicaof}. */
public record MasterAddress(String host, int port) {}
