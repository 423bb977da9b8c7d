package dev.vedette.sentinel.observe;

import dev.vedette.client.ListedReplica;
import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.DatasetSummary;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.Persistence;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Extracts the sentinel's inputs from INFO. Missing fields keep their defaults, and malformed numbers are read as 0. */
final class InfoReader implements InfoFields.Visitor {

    private static final int RUN_ID_LENGTH = 40;
    private static final int DEFAULT_PRIORITY = 100;
    private static final long MS_PER_SECOND = 1000;
    private static final String NO_HISTORY = "0".repeat(RUN_ID_LENGTH);
    private static final Pattern DIGITS = Pattern.compile("\\d+");

    private @Nullable String runId;
    private Info.Role role = Info.Role.MASTER;
    private boolean roleKnown;
    private @Nullable String masterHost;
    private int masterPort;
    private boolean linkUp;
    private long linkDownMs;
    private int priority = DEFAULT_PRIORITY;
    private long replicaOffset;
    private long masterOffset;
    private boolean announced = true;
    private String replid = "";
    private String replid2 = "";
    private long secondOffset;
    private boolean loading;
    private boolean hasKeyspaceSection;
    private long keys;
    private long loadedKeys = DatasetSummary.KEYS_UNKNOWN;
    private long loadedExpired;
    private boolean startedEmpty;
    private boolean young;
    private String refusedReplid = "";
    private String emptyHistoryReplid = "";
    private long emptyHistoryOffset;
    private boolean appendOnly;
    private boolean asyncLoading;
    private boolean loadingIndexes;
    private boolean saveFailed;
    private boolean appendFailed;
    private long lastSave;
    private long saves = -1;
    private boolean handingOver;
    private boolean vedette;
    private final List<Address> replicas = new ArrayList<>();

    private InfoReader() {}

    /**
     * Parses an INFO reply without resolving its host names.
     *
     * @param believed the role to assume if the reply has no role field
     */
    public static Info read(String text, Info.Role believed) {
        return read(text, believed, () -> false);
    }

    /** @param lacksSavePoints called only if the reply shows no other sign of persistence */
    static Info read(String text, Info.Role believed, BooleanSupplier lacksSavePoints) {
        InfoReader info = new InfoReader();
        InfoFields.scan(text, info);
        Info.Role role = info.roleKnown ? info.role : believed;
        boolean isReplica = role == Info.Role.REPLICA;
        @Nullable String host = info.masterHost;
        return new Info(
                info.runId,
                role,
                isReplica && host != null ? Address.of(HostPort.canonical(host), info.masterPort) : null,
                isReplica && info.linkUp,
                info.linkDownMs,
                info.priority,
                isReplica ? info.replicaOffset : info.masterOffset,
                info.announced,
                info.replicas,
                info.contents(),
                new Persistence(
                        info.loading || info.asyncLoading,
                        info.saveFailed || info.appendFailed,
                        info.lastSave,
                        info.loadingIndexes,
                        info.saves == 0 && !info.appendOnly && info.loadedKeys == 0 && lacksSavePoints.getAsBoolean()),
                info.handingOver,
                info.vedette);
    }

    private DatasetSummary contents() {
        return new DatasetSummary(
                replid,
                replid2.equals(NO_HISTORY) ? "" : replid2,
                secondOffset - 1,
                masterOffset,
                hasKeyspaceSection && !loading ? keys : DatasetSummary.KEYS_UNKNOWN,
                startedEmpty || (loadedKeys == 0 && loadedExpired == 0 && !appendOnly),
                refusedReplid,
                young,
                emptyHistoryReplid.isEmpty()
                        ? null
                        : new DatasetSummary.Position(emptyHistoryReplid, emptyHistoryOffset));
    }

    @Override
    public void section(String name) {
        hasKeyspaceSection |= name.equals("Keyspace");
    }

    @Override
    public void field(String field, String value) {
        switch (field) {
            case "run_id" -> runId = value.length() >= RUN_ID_LENGTH ? value.substring(0, RUN_ID_LENGTH) : runId;
            case "role" -> {
                roleKnown = value.equals("master") || value.equals("slave");
                role = value.equals("slave") ? Info.Role.REPLICA : Info.Role.MASTER;
            }
            case "master_host" -> masterHost = value;
            case "master_port" -> masterPort = (int) number(value);
            case "master_link_status" -> linkUp = value.equals("up");
            case "master_link_down_since_seconds" -> linkDownMs = number(value) * MS_PER_SECOND;
            case "slave_priority" -> priority = (int) number(value);
            case "slave_repl_offset" -> replicaOffset = number(value);
            case "master_repl_offset" -> masterOffset = number(value);
            case "replica_announced" -> announced = number(value) != 0;
            case "master_failover_state" -> handingOver = !value.equals("no-failover");
            case "vedette_version" -> vedette = true;
            case "master_replid" -> replid = value;
            case "master_replid2" -> replid2 = value;
            case "second_repl_offset" -> secondOffset = number(value);
            case "master_refused_replid", "replica_refused_replid" -> refusedReplid = value;
            case "empty_history_replid" -> emptyHistoryReplid = value;
            case "empty_history_offset" -> emptyHistoryOffset = number(value);
            case "uptime_in_seconds" -> young = number(value) < DatasetSummary.YOUNG_SECONDS;
            case "started_empty" -> startedEmpty = number(value) != 0;
            case "loading" -> loading = number(value) != 0;
            case "loading_indexes" -> loadingIndexes = number(value) != 0;
            case "async_loading" -> asyncLoading = number(value) != 0;
            case "rdb_last_bgsave_status" -> saveFailed = value.equals("err");
            case "aof_last_write_status" -> appendFailed |= value.equals("err");
            case "aof_write_overdue" -> appendFailed |= number(value) != 0;
            case "rdb_last_save_time" -> lastSave = number(value);
            case "rdb_saves" -> saves = number(value);
            case "aof_enabled" -> appendOnly = number(value) != 0;
            case "rdb_last_load_keys_loaded" -> loadedKeys = number(value);
            case "rdb_last_load_keys_expired" -> loadedExpired = number(value);
            default -> {
                ListedReplica replica = ListedReplica.parse(field, value);
                if (replica != null && replica.listens()) {
                    replicas.add(
                            new Address(replica.spelledHost(), replica.address().host(), replica.port()));
                } else if (isNumbered(field, "db")) {
                    keys += number(InfoFields.parts(value).getOrDefault("keys", ""));
                }
            }
        }
    }

    /** Returns true if the field is the prefix followed by digits. */
    private static boolean isNumbered(String field, String prefix) {
        return field.startsWith(prefix)
                && DIGITS.matcher(field.substring(prefix.length())).matches();
    }

    private static long number(String text) {
        return InfoFields.whole(text.strip(), 0);
    }
}
