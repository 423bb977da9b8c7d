package dev.vedette.config;

import static dev.vedette.config.Directive.Trait.HIDDEN;
import static dev.vedette.config.Directive.Trait.IMMUTABLE;
import static dev.vedette.config.Directive.Trait.MULTI_ARG;
import static dev.vedette.config.Directive.Trait.NO_EFFECT;
import static dev.vedette.config.Directive.checkedText;
import static dev.vedette.config.Directive.choice;
import static dev.vedette.config.Directive.integer;
import static dev.vedette.config.Directive.memory;
import static dev.vedette.config.Directive.optionalText;
import static dev.vedette.config.Directive.special;
import static dev.vedette.config.Directive.text;
import static dev.vedette.config.Directive.unsigned;
import static dev.vedette.config.Directive.yesNo;

import dev.vedette.wire.resp.RedisVersion;
import java.util.List;

/**
 * Directives added by Redis 7.2 to 8 and by Valkey, declared so that their configuration files are accepted. CONFIG GET
 * returns them only by exact name, so that clients see a Redis 7.0.
 */
final class LaterDirectives {

    private static final long INT_MAX = Integer.MAX_VALUE;
    private static final long LONG_MAX = Long.MAX_VALUE;
    /** 2^64 - 1 as an unsigned value. */
    private static final long ULONG_MAX = -1L;

    private static final long MIB = 1L << 20;

    static final List<Directive> ALL = List.of(
            // Redis 7.2 to 8, and Valkey.
            integer("slowlog-entry-max-argc", 32, 2, INT_MAX, HIDDEN),
            integer("slowlog-entry-max-string-len", 128, 1, LONG_MAX, HIDDEN),
            text("locale-collate", "", HIDDEN),
            integer("stream-idmp-duration", 100, 1, 86_400, HIDDEN),
            integer("stream-idmp-maxsize", 100, 1, 10_000, HIDDEN),
            unsigned("set-max-listpack-entries", 128, 0, LONG_MAX, HIDDEN, NO_EFFECT),
            unsigned("set-max-listpack-value", 64, 0, LONG_MAX, HIDDEN, NO_EFFECT),
            yesNo("hide-user-data-from-log", false, HIDDEN, NO_EFFECT),
            unsigned("max-new-connections-per-cycle", 10, 1, 1000, HIDDEN, NO_EFFECT),
            unsigned("max-new-tls-connections-per-cycle", 1, 1, 1000, HIDDEN, NO_EFFECT),
            yesNo("repl-rdb-channel", false, HIDDEN, NO_EFFECT),
            memory("replica-full-sync-buffer-limit", 0, false, 0, LONG_MAX, HIDDEN, NO_EFFECT),
            yesNo("lazyexpire-nested-arbitrary-keys", true, HIDDEN, NO_EFFECT),
            yesNo("lua-enable-deprecated-api", false, HIDDEN, NO_EFFECT, IMMUTABLE)
                    .renamed("lua-enable-insecure-api"),
            optionalText("cluster-announce-human-nodename", HIDDEN, NO_EFFECT),
            integer("cluster-ping-interval", 0, 0, LONG_MAX, HIDDEN, NO_EFFECT),
            integer("cluster-compatibility-sample-ratio", 0, 0, 100, HIDDEN, NO_EFFECT),
            yesNo("cluster-slot-stats-enabled", false, HIDDEN, NO_EFFECT),

            // Specific to Vedette, but only needed with TLS and therefore hidden like the rest of this list.
            choice("tls-library", "auto", List.of("auto", "boringssl", "jdk"), HIDDEN),

            // Specific to Vedette.
            checkedText(
                    RedisVersion.DIRECTIVE,
                    RedisVersion.TEXT,
                    version -> RedisVersion.number(version) < 0 ? "must be a version such as 7.4.1" : null,
                    HIDDEN,
                    IMMUTABLE),

            // Valkey.
            optionalText("unixsocketgroup", HIDDEN, IMMUTABLE),
            integer("tls-auto-reload-interval", 0, 0, INT_MAX, HIDDEN),
            text("availability-zone", "", HIDDEN),
            choice("log-format", "legacy", List.of("legacy", "logfmt"), HIDDEN),
            choice("log-timestamp-format", "legacy", List.of("legacy", "iso8601", "milliseconds"), HIDDEN),
            choice("rdb-version-check", "strict", List.of("strict", "relaxed"), HIDDEN),
            yesNo("import-mode", false, HIDDEN),
            integer("rdma-port", 0, 0, 65535, HIDDEN),
            special("rdma-bind", new CompoundSyntax.BindAddresses(), List.of(), HIDDEN, NO_EFFECT, MULTI_ARG),
            integer("rdma-rx-size", MIB, 64 * 1024, 16 * MIB, HIDDEN, NO_EFFECT, IMMUTABLE),
            integer("rdma-completion-vector", -1, -1, 1024, HIDDEN, NO_EFFECT, IMMUTABLE),
            yesNo("dual-channel-replication-enabled", false, HIDDEN, NO_EFFECT),
            yesNo("extended-redis-compatibility", false, HIDDEN, NO_EFFECT),
            yesNo("enable-debug-assert", false, HIDDEN, NO_EFFECT, IMMUTABLE),
            text("debug-context", "", HIDDEN, NO_EFFECT),
            integer("events-per-io-thread", 2, 0, INT_MAX, HIDDEN),
            integer("prefetch-batch-max-size", 16, 0, 128, HIDDEN, NO_EFFECT),
            integer("active-defrag-cycle-us", 500, 0, 100_000, HIDDEN, NO_EFFECT),
            integer("commandlog-request-larger-than", MIB, -1, LONG_MAX, HIDDEN),
            integer("commandlog-reply-larger-than", MIB, -1, LONG_MAX, HIDDEN),
            integer("commandlog-large-request-max-len", 128, 0, LONG_MAX, HIDDEN),
            integer("commandlog-large-reply-max-len", 128, 0, LONG_MAX, HIDDEN),
            integer("cluster-manual-failover-timeout", 5000, 1, INT_MAX, HIDDEN, NO_EFFECT),
            unsigned("cluster-blacklist-ttl", 60, 0, ULONG_MAX, HIDDEN, NO_EFFECT),
            optionalText("cluster-announce-client-ipv4", HIDDEN, NO_EFFECT),
            optionalText("cluster-announce-client-ipv6", HIDDEN, NO_EFFECT));

    private LaterDirectives() {}
}
