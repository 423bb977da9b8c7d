package dev.vedette.store.state.session;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.syntax.Words;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.ReplicaProfile;
import dev.vedette.wire.rdb.ServerVersion;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The settings that a replica announced with REPLCONF before PSYNC. */
public final class ReplicaDetails {

    private static final int ANNOUNCED_IP_BYTES_MAX = 255;
    private static final Pattern VERSION = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.\\d{1,3}");

    private int listeningPort;
    private @Nullable String announcedIp;
    private boolean eof;
    private boolean psync2;
    private boolean rdbOnly;
    private boolean reader;
    private boolean committedOnly;
    private SnapshotContents contents = SnapshotContents.ALL;
    private @Nullable CopyIdentity identity;

    /** True after REPLCONF capa vedette. */
    private boolean vedette;

    private boolean confirms;
    /** The value of REPLCONF version, which only Valkey and Vedette send. */
    private @Nullable ServerVersion valkeyVersion;

    /** Applies the REPLCONF option at argument {@code i}. Returns an error reply, or null. */
    public @Nullable String announce(Args args, int i) {
        String value = args.text(i + 1);
        switch (args.text(i).toLowerCase(Locale.ROOT)) {
            case "listening-port" -> {
                if (!args.isInteger(i + 1)) {
                    return Errors.NOT_AN_INTEGER;
                }
                listeningPort = (int) args.integer(i + 1);
            }
            case "ip-address" -> {
                if (value.length() > ANNOUNCED_IP_BYTES_MAX) {
                    return "ERR REPLCONF ip-address provided by replica instance is too long: " + value.length()
                            + " bytes";
                }
                announcedIp = value;
            }
            case "capa" -> {
                eof |= args.is(i + 1, "eof");
                psync2 |= args.is(i + 1, "psync2");
                vedette |= args.is(i + 1, ReplicaProfile.CAPABILITY);
                confirms |= args.is(i + 1, ReplicaProfile.CONFIRM_CAPABILITY);
            }
            case "version" -> {
                Matcher parts = VERSION.matcher(value);
                if (!parts.matches()) {
                    return "ERR Unrecognized version format: " + value;
                }
                valkeyVersion =
                        ServerVersion.valkey(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
            }
            case ReplicaProfile.READER_OPTION -> reader = value.equals("1");
            case ReplicaProfile.COMMITTED_OPTION -> {
                committedOnly = true;
                vedette = true;
                contents = args.is(i + 1, "commands") ? SnapshotContents.ALL_AS_COMMANDS : contents;
            }
            case "rdb-only" -> {
                if (!args.isInteger(i + 1)) {
                    return Errors.NOT_AN_INTEGER;
                }
                long number = args.integer(i + 1);
                if (number != 0 && number != 1) {
                    return "ERR value is out of range, value must between 0 and 1";
                }
                rdbOnly = number == 1;
            }
            case "rdb-filter-only" -> {
                List<String> filters = Words.split(value);
                if (filters == null) {
                    return "ERR Missing rdb-filter-only values";
                }
                contents = SnapshotContents.NOTHING;
                for (String filter : filters) {
                    if (!filter.equalsIgnoreCase("functions")) {
                        return "ERR Unsupported rdb-filter-only option: " + filter;
                    }
                    contents = SnapshotContents.FUNCTIONS;
                }
            }
            default -> {
                return "ERR Unrecognized REPLCONF option: " + args.text(i);
            }
        }
        return null;
    }

    public void identify(CopyIdentity copy) {
        identity = copy;
    }

    /** Returns the contents and format of the snapshot that this replica gets. */
    public SnapshotContents contents() {
        ServerVersion version = version();
        boolean valkeyFormat = contents == SnapshotContents.ALL
                && eof
                && version != null
                && RdbVersion.of(version) == RdbVersion.VALKEY_9;
        return valkeyFormat ? SnapshotContents.ALL_FOR_VALKEY : contents;
    }

    /** Returns the server version that the client announced, or null. */
    public @Nullable ServerVersion version() {
        return vedette ? ServerVersion.VEDETTE : valkeyVersion;
    }

    /** Returns whether the client announced {@link ReplicaProfile#CONFIRM_CAPABILITY}. */
    public boolean confirms() {
        return confirms;
    }

    /** Returns whether the client sent {@link ReplicaProfile#READER_OPTION}. */
    public boolean isReader() {
        return reader;
    }

    /** Returns whether the client sent {@link ReplicaProfile#COMMITTED_OPTION}. */
    public boolean isCommittedOnly() {
        return committedOnly;
    }

    public int listeningPort() {
        return listeningPort;
    }

    public @Nullable String announcedIp() {
        return announcedIp;
    }

    public boolean eof() {
        return eof;
    }

    public boolean psync2() {
        return psync2;
    }

    public boolean rdbOnly() {
        return rdbOnly;
    }

    /** The arguments of REPLCONF QUORUM, or null. */
    public @Nullable CopyIdentity identity() {
        return identity;
    }
}
