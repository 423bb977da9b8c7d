package dev.vedette.tools.datafile;

import dev.vedette.wire.rdb.RdbFormatException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of verifying one data file.
 *
 * @param rdb the RDB data at its start, or null
 * @param commands the number of commands in the usable bytes
 * @param usableBytes length of the intact prefix that ends outside a transaction and not after the target time
 * @param databases the highest database number plus one
 * @param firstSeconds the first timestamp, or {@link Timeline#UNKNOWN}
 */
public record FileReport(
        DataFiles.Part part,
        @Nullable VerifiedRdb rdb,
        long commands,
        long usableBytes,
        int databases,
        long firstSeconds,
        long lastSeconds,
        List<String> warnings,
        @Nullable Damage damage) {

    /** The first defect in a file. */
    public record Damage(Kind kind, long offset, String reason) {

        public static Damage of(RdbFormatException invalid) {
            return new Damage(
                    invalid.isUnsupported() ? Kind.UNLOADABLE : Kind.UNREPAIRABLE,
                    invalid.offset(),
                    Verification.reason(invalid));
        }

        /** Returns {@code damaged} or {@code unsupported}. */
        public String verdict() {
            return kind == Kind.UNSUPPORTED || kind == Kind.UNLOADABLE ? "unsupported" : "damaged";
        }

        public String describe() {
            return verdict() + (offset < 0 ? "" : " at offset " + offset) + ": " + reason;
        }
    }

    /** Determines whether cutting the file can repair it. */
    public enum Kind {
        /** An incomplete last command or transaction, which the server discards when it loads the file. */
        TORN,
        /** Malformed commands, or incomplete ones that the server does not discard. */
        COMMANDS,
        /** A well-formed command that the server would reject. */
        UNSUPPORTED,
        /** A file that is not known to be damaged, but needs another server, other settings or decompression. */
        UNLOADABLE,
        /** Damaged RDB data or a missing file. */
        UNREPAIRABLE
    }

    static FileReport ofDump(DataFiles.Part part, VerifiedRdb rdb) {
        return new FileReport(
                part, rdb, 0, rdb.bytes(), rdb.databases(), Timeline.UNKNOWN, Timeline.UNKNOWN, List.of(), null);
    }

    static FileReport refused(DataFiles.Part part, Damage damage) {
        return new FileReport(part, null, 0, 0, 0, Timeline.UNKNOWN, Timeline.UNKNOWN, List.of(), damage);
    }

    public Path file() {
        return part.file();
    }

    FileReport with(Damage other) {
        return new FileReport(part, rdb, commands, usableBytes, databases, firstSeconds, lastSeconds, warnings, other);
    }

    /** Returns the defect for which a server would refuse the file, or null. */
    public @Nullable Damage refusal() {
        return damage == null || damage.kind() == Kind.TORN ? null : damage;
    }

    /** One line for the operator. */
    public String summary() {
        if (damage == null) {
            return file() + ": " + contents();
        }
        return file() + ": "
                + (damage.kind() == Kind.TORN
                        ? contents() + "; WARNING: " + damage.reason()
                                + ", so the server discards the bytes from offset " + usableBytes
                        : damage.describe());
    }

    private String contents() {
        if (rdb != null && commands == 0) {
            return rdb.summary();
        }
        return (rdb == null ? "" : rdb.summary() + "; then ")
                + commands
                + (commands == 1 ? " command, " : " commands, ")
                + (firstSeconds == Timeline.UNKNOWN
                        ? "no timestamps"
                        : "timestamps from " + Timeline.format(firstSeconds) + " to " + Timeline.format(lastSeconds))
                + warnings.stream().map("; WARNING: "::concat).collect(Collectors.joining());
    }
}
