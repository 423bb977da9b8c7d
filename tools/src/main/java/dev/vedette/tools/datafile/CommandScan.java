package dev.vedette.tools.datafile;

import dev.vedette.commands.Args;
import dev.vedette.commands.RedisIndexCommands;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.datafile.FileReport.Damage;
import dev.vedette.tools.datafile.FileReport.Kind;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.host.AofCommands;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.host.ServerEngine.UnusableData;
import dev.vedette.topology.TimeMark;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Verifies the commands of one AOF file: framing, command names, database numbers and transaction boundaries. */
final class CommandScan {

    static final String TIMESTAMP = "#TS:";
    private static final int NAME_BYTES_MAX = 256;

    private final Map<String, String> originalNames = new HashMap<>();
    private final UnusableData unusable = ServerEngine.get().newUnusableData();
    private final int databasesMax;
    private final Timeline timeline;

    private long commands;
    private long usableCommands;
    private volatile long usableBytes;
    private int databases;
    private boolean inTransaction;
    private long firstSeconds = Timeline.UNKNOWN;
    private long lastSeconds = Timeline.UNKNOWN;

    CommandScan(ServerDirectives config, Timeline timeline) {
        config.renameLines().stream()
                .filter(line -> line.size() == 3)
                .forEach(line -> originalNames.put(ByteText.lower(line.get(2)), ByteText.lower(line.get(1))));
        this.databasesMax = config.getInt("databases");
        this.timeline = timeline;
    }

    /** Reads from the end of the RDB preamble, if any, to the end of the file, the first damage or the target time. */
    FileReport read(DataFiles.Part part, @Nullable VerifiedRdb preamble) throws IOException {
        usableBytes = preamble == null ? 0 : preamble.bytes();
        databases = preamble == null ? 0 : preamble.databases();
        try (FileChannel channel = FileChannel.open(part.file());
                StatusLine _ = StatusLine.ofBytes(
                        "Reading " + DurableFiles.name(part.file()), () -> usableBytes, channel.size())) {
            Damage damage = scan(channel, part.bytesMax());
            return new FileReport(
                    part,
                    preamble,
                    usableCommands,
                    usableBytes,
                    databases,
                    firstSeconds,
                    lastSeconds,
                    unusable.describe(),
                    damage);
        }
    }

    private @Nullable Damage scan(FileChannel channel, long bytesMax) throws IOException {
        AofCommands reader = ServerEngine.get().readAof(channel, usableBytes);
        while (!timeline.isPastTarget()) {
            if (!inTransaction) {
                usableBytes = reader.endOffset();
                usableCommands = commands;
            }
            if (usableBytes >= bytesMax) {
                return null;
            }
            switch (reader.next()) {
                case ANNOTATION -> annotation(reader.text());
                case COMMAND -> {
                    Damage damage = command(RedisIndexCommands.translate(reader.args()), reader.offset());
                    if (damage != null) {
                        return damage;
                    }
                }
                case END -> {
                    return inTransaction
                            ? new Damage(Kind.TORN, usableBytes, "the file ends inside a transaction")
                            : null;
                }
                case TRUNCATED -> {
                    return new Damage(Kind.TORN, reader.offset(), "the file ends inside a command");
                }
                case MALFORMED -> {
                    if (ServerEngine.get().endsInTornWrite(channel, usableBytes)) {
                        return new Damage(Kind.TORN, reader.offset(), "the file ends in zero bytes");
                    }
                    String detail = reader.text().replaceAll("[^ -~]", "?");
                    return new Damage(Kind.COMMANDS, reader.offset(), "malformed command (" + detail + ")");
                }
            }
        }
        return null;
    }

    private void annotation(String line) {
        if (line.startsWith(TIMESTAMP)) {
            timestamp(Timeline.seconds(line.substring(TIMESTAMP.length())));
        }
    }

    private void timestamp(long seconds) {
        timeline.timestamp(seconds);
        if (seconds != Timeline.UNKNOWN && !timeline.isPastTarget()) {
            firstSeconds = firstSeconds == Timeline.UNKNOWN ? seconds : firstSeconds;
            lastSeconds = seconds;
        }
    }

    private @Nullable Damage command(Args args, long offset) {
        String written = args.length(0) > NAME_BYTES_MAX ? "..." : args.latin(0);
        String lower = ByteText.lower(written);
        String name = originalNames.getOrDefault(lower, lower);
        if (!ServerEngine.get().hasCommand(name)) {
            String advice = name.matches("_?ft\\..*")
                    ? "Vedette lacks this search command; drop the indexes on the source and run BGREWRITEAOF there"
                    : "Vedette lacks it; for a renamed command, pass --config";
            return new Damage(
                    Kind.UNSUPPORTED, offset, "unknown command " + Quoting.quote(written) + " (" + advice + ")");
        }
        switch (name) {
            case "multi", "exec" -> {
                boolean begins = name.equals("multi");
                if (begins == inTransaction) {
                    return new Damage(Kind.COMMANDS, offset, begins ? "MULTI inside MULTI" : "EXEC without MULTI");
                }
                inTransaction = begins;
            }
            case "discard" -> inTransaction = false;
            case "ping", "replconf" -> {
                TimeMark mark = args.count() == 2 ? TimeMark.parse(args.latin(1)) : null;
                if (mark != null) {
                    timestamp(mark.second());
                }
                commands++;
                return null;
            }
            case "flushall", "flushdb" -> timeline.flush();
            case "select" -> {
                long database = args.count() == 2 && args.isInteger(1) ? args.integer(1) : -1;
                if (database < 0) {
                    return new Damage(Kind.COMMANDS, offset, "SELECT without a valid database number");
                }
                if (database >= databasesMax) {
                    return new Damage(
                            Kind.UNSUPPORTED,
                            offset,
                            "SELECT " + database + " exceeds 'databases " + databasesMax + "'");
                }
                databases = Math.max(databases, (int) database + 1);
            }
            case "ft.create", "ft.alter" -> {
                UnusableData index = ServerEngine.get().newUnusableData();
                index.addCommand(args.toArrays());
                if (!index.describe().isEmpty()) {
                    return new Damage(Kind.UNSUPPORTED, offset, index.describe().getFirst());
                }
            }
            case "restore", "restore-asking" -> unusable.addCommand(args.toArrays());
            default -> {}
        }
        commands++;
        timeline.command();
        return null;
    }
}
