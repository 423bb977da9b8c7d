package dev.vedette.wire.rdb;

import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The oldest servers that have a kind of data, a command or an option.
 *
 * @param subject a noun phrase for messages, such as {@code a hash field TTL}
 * @param redis the oldest Redis, or null if Redis lacks the feature
 * @param valkey the oldest Valkey, or null if Valkey lacks the feature
 * @param module the module that provides the feature, or null if the version alone decides
 */
@ApiStatus.Internal
public record Requirement(
        String subject,
        @Nullable ServerVersion redis,
        @Nullable ServerVersion valkey,
        @Nullable BundledModule module) {

    public Requirement(String subject, @Nullable ServerVersion redis, @Nullable ServerVersion valkey) {
        this(subject, redis, valkey, null);
    }

    /** Returns, for example, {@code a hash field TTL, which needs Redis 7.4 or Valkey 9.0}. */
    @Override
    public String toString() {
        if (module != null) {
            return subject + ", which needs " + module;
        } else if (redis == null && valkey == null) {
            return subject + ", which only Vedette is known to accept";
        }
        return subject + ", which needs "
                + Stream.of(redis, valkey)
                        .filter(Objects::nonNull)
                        .map(String::valueOf)
                        .collect(Collectors.joining(" or "));
    }
}
