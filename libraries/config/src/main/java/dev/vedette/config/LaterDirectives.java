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
import org.jspecify.annotations.Nullable;

/**
 * Directives added by Redis 7.2 to 8.8 and by Valkey. CONFIG GET patterns skip those that these servers hide, and the
 * immutable ones: tools that save {@code CONFIG GET *} and restore it know only Redis 7's immutable directives.
 */
final class LaterDirectives {

    private static final long INT_MAX = Integer.MAX_VALUE;
    private static final long LONG_MAX = Long.MAX_VALUE;
    /** 2^64 - 1 as an unsigned value. */
    private static final long ULONG_MAX = -1L;

    private static final long MIB = 1L << 20;

    static final List<Directive> ALL = List.of(
            // Redis 7.2 to 8, and Valkey.
            integer("slowlog-entry-max-argc", 32, 2, INT_MAX),
            integer("slowlog-entry-max-string-len", 128, 1, LONG_MAX),
            text("locale-collate", ""),
            integer("stream-idmp-duration", 100, 1, 86_400),
            integer("stream-idmp-maxsize", 100, 1, 10_000),
            unsigned("set-max-listpack-entries", 128, 0, LONG_MAX),
            unsigned("set-max-listpack-value", 64, 0, LONG_MAX),
            yesNo("hide-user-data-from-log", false),
            unsigned("max-new-connections-per-cycle", 10, 1, 1000, NO_EFFECT),
            unsigned("max-new-tls-connections-per-cycle", 1, 1, 1000, NO_EFFECT),
            yesNo("repl-rdb-channel", false, HIDDEN, NO_EFFECT),
            memory("replica-full-sync-buffer-limit", 0, false, 0, LONG_MAX, NO_EFFECT),
            yesNo("lazyexpire-nested-arbitrary-keys", true, HIDDEN),
            yesNo("lua-enable-deprecated-api", false, HIDDEN, NO_EFFECT, IMMUTABLE)
                    .renamed("lua-enable-insecure-api"),
            optionalText("cluster-announce-human-nodename", NO_EFFECT),
            integer("cluster-ping-interval", 0, 0, LONG_MAX, HIDDEN, NO_EFFECT),
            integer("cluster-compatibility-sample-ratio", 0, 0, 100, NO_EFFECT),
            special(
                    "cluster-slot-stats-enabled",
                    new PlainSyntax.Choices(List.of("no", "yes", "cpu", "net", "mem"), chosen -> null),
                    "no",
                    MULTI_ARG,
                    NO_EFFECT),
            memory("cluster-slot-migration-handoff-max-lag-bytes", MIB, false, 0, LONG_MAX, NO_EFFECT),
            integer("cluster-slot-migration-write-pause-timeout", 10_000, 0, LONG_MAX, NO_EFFECT),
            integer("cluster-slot-migration-max-archived-tasks", 32, 1, INT_MAX, HIDDEN, NO_EFFECT),
            integer("cluster-slot-migration-sync-buffer-drain-timeout", 60_000, 0, LONG_MAX, HIDDEN, NO_EFFECT),
            choice("tls-auth-clients-user", "off", List.of("CN", "URI", "off")),
            integer("aof-load-corrupt-tail-max-size", 0, 0, LONG_MAX),
            yesNo("key-memory-histograms", false, NO_EFFECT),
            integer("lookahead", 16, 1, INT_MAX, NO_EFFECT),
            integer("array-slice-size", 4096, 256, 65_536, NO_EFFECT),
            integer("array-sparse-kmax", 10, 0, 256, NO_EFFECT),
            integer("array-sparse-kmin", 5, 0, 256, NO_EFFECT),
            yesNo("vset-force-single-threaded-execution", false),

            // Redis's module for probabilistic types.
            checkedText("bf-error-rate", "0.01", LaterDirectives::badErrorRate),
            integer("bf-initial-size", 100, 1, 1L << 30),
            integer("bf-expansion-factor", 2, 0, 32_768),
            integer("cf-initial-size", 1024, 2, 1L << 30),
            integer("cf-bucket-size", 2, 1, 255),
            integer("cf-max-iterations", 20, 1, 65_535),
            integer("cf-expansion-factor", 1, 0, 32_768),
            integer("cf-max-expansions", 32, 1, 65_535),

            // Redis's time series module.
            integer("ts-retention-policy", 0, 0, LONG_MAX),
            choice("ts-encoding", "compressed", List.of("compressed", "uncompressed")),
            checkedText("ts-chunk-size-bytes", "4096", TimeSeriesChecks::badChunkSize),
            choice("ts-duplicate-policy", "block", List.of("block", "first", "last", "min", "max", "sum")),
            integer("ts-ignore-max-time-diff", 0, 0, LONG_MAX),
            checkedText("ts-ignore-max-val-diff", "0.000000", TimeSeriesChecks::badDifference),
            checkedText("ts-compaction-policy", "", TimeSeriesChecks::badPolicy),
            integer("ts-num-threads", 3, 1, 16, NO_EFFECT),

            // Redis's search module.
            integer("search-default-dialect", 1, 1, 4),
            integer("search-max-aggregate-results", -1, -1, LONG_MAX),
            integer("search-max-search-results", -1, -1, LONG_MAX),
            integer("search-ready-timeout", 600_000, 0, Integer.MAX_VALUE),
            integer("search-timeout", 30_000, 0, LONG_MAX),

            // Specific to Vedette, but only needed with TLS and therefore hidden.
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
            integer("tls-auto-reload-interval", 0, 0, INT_MAX),
            text("availability-zone", ""),
            choice("log-format", "legacy", List.of("legacy", "logfmt", "json")),
            choice("log-timestamp-format", "legacy", List.of("legacy", "iso8601", "milliseconds")),
            choice("rdb-version-check", "strict", List.of("strict", "relaxed")),
            yesNo("import-mode", false),
            integer("rdma-port", 0, 0, 65535),
            special("rdma-bind", new CompoundSyntax.BindAddresses(), List.of(), NO_EFFECT, MULTI_ARG),
            integer("rdma-rx-size", MIB, 64 * 1024, 16 * MIB, HIDDEN, NO_EFFECT, IMMUTABLE),
            integer("rdma-completion-vector", -1, -1, 1024, HIDDEN, NO_EFFECT, IMMUTABLE),
            yesNo("dual-channel-replication-enabled", false, NO_EFFECT),
            yesNo("extended-redis-compatibility", false, NO_EFFECT),
            yesNo("enable-debug-assert", false, HIDDEN, NO_EFFECT, IMMUTABLE),
            text("debug-context", "", HIDDEN, NO_EFFECT),
            integer("events-per-io-thread", 2, 0, INT_MAX, HIDDEN),
            integer("prefetch-batch-max-size", 16, 0, 128, NO_EFFECT),
            integer("active-defrag-cycle-us", 500, 0, 100_000, NO_EFFECT),
            integer("commandlog-request-larger-than", MIB, -1, LONG_MAX),
            integer("commandlog-reply-larger-than", MIB, -1, LONG_MAX),
            integer("commandlog-large-request-max-len", 128, 0, LONG_MAX),
            integer("commandlog-large-reply-max-len", 128, 0, LONG_MAX),
            integer("cluster-manual-failover-timeout", 5000, 1, INT_MAX, NO_EFFECT),
            unsigned("cluster-blacklist-ttl", 60, 0, ULONG_MAX, NO_EFFECT),
            yesNo("mptcp", false, HIDDEN, IMMUTABLE),
            yesNo("repl-mptcp", false, HIDDEN, IMMUTABLE),
            optionalText("hash-seed", HIDDEN, IMMUTABLE),
            yesNo("io-threads-always-active", false, HIDDEN, NO_EFFECT),
            integer("min-io-threads-avoid-copy-reply", 7, 0, INT_MAX, HIDDEN, NO_EFFECT),
            integer("min-string-size-avoid-copy-reply", 16_384, 0, INT_MAX, HIDDEN, NO_EFFECT),
            integer("min-string-size-avoid-copy-reply-threaded", 65_536, 0, INT_MAX, HIDDEN, NO_EFFECT),
            memory("slot-migration-max-failover-repl-bytes", 0, true, 0, ULONG_MAX, NO_EFFECT),
            integer("cluster-databases", 1, 1, INT_MAX, HIDDEN, NO_EFFECT, IMMUTABLE),
            choice("cluster-config-save-behavior", "sync", List.of("sync", "best-effort"), NO_EFFECT),
            integer("cluster-slot-migration-log-max-len", 1000, 0, LONG_MAX, NO_EFFECT),
            integer("cluster-message-gossip-perc", 10, 1, 100, HIDDEN, NO_EFFECT),
            integer("cluster-announce-client-port", 0, 0, 65535, NO_EFFECT),
            integer("cluster-announce-client-tls-port", 0, 0, 65535, NO_EFFECT),
            optionalText("cluster-announce-client-ipv4", NO_EFFECT),
            optionalText("cluster-announce-client-ipv6", NO_EFFECT));

    private LaterDirectives() {}

    private static @Nullable String badErrorRate(String text) {
        double rate = text.matches("(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?") ? Double.parseDouble(text) : 0;
        return rate > 0 && rate < 1 ? null : "argument must be a number between 0 and 1 exclusive";
    }
}
