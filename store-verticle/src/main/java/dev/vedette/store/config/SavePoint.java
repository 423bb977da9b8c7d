package dev.vedette.store.config;

import org.jetbrains.annotations.ApiStatus;

/**
 * One {@code save} rule: save the dataset once {@code seconds} have passed since the last save and there have been at
 * least {@code changes} changes.
 *
 * @param seconds at least 1
 * @param changes at least 0
 */
@ApiStatus.Internal
public record SavePoint(long seconds, int changes) {}
