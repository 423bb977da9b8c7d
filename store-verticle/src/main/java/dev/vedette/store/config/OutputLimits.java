package dev.vedette.store.config;

import dev.vedette.config.CompoundSyntax.OutputBufferLimits;

/** The {@code client-output-buffer-limit} settings of the three client classes. */
public record OutputLimits(OutputLimit normal, OutputLimit replica, OutputLimit pubsub) {

    /** Redis's default limits. */
    public static final OutputLimits DEFAULT = of(OutputBufferLimits.DEFAULT);

    static OutputLimits of(OutputBufferLimits.Limits limits) {
        return new OutputLimits(of(limits.normal()), of(limits.replica()), of(limits.pubsub()));
    }

    private static OutputLimit of(OutputBufferLimits.Limit limit) {
        return new OutputLimit(limit.hardBytes(), limit.softBytes(), limit.softSeconds());
    }
}
