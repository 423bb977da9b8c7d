package dev.vedette.wire.rdb;

import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The facts that decide whether a replica can be served.
 *
 * @param announced the version from REPLCONF, or null if the replica announced none, as Redis does
 * @param assumed repl-assumed-replica-version, which applies if the version cannot be queried either
 * @param features the features of the requested data at the time of PSYNC, each with a description of one key or library
 *     that uses it
 */
@ApiStatus.Internal
public record ReplicaProfile(
        @Nullable ServerVersion announced, ServerVersion assumed, Map<DataFeature, String> features) {

    /** The REPLCONF capa value by which Vedette identifies itself. It takes precedence over REPLCONF version. */
    public static final String CAPABILITY = "vedette";

    /** The REPLCONF capa value for having all of {@link BundledModule#PROBED}. A master of the last release needs it. */
    public static final String MODULES_CAPABILITY = "vedette-modules-3";

    /** The REPLCONF capa value for having {@link BundledModule#SEARCH}. A master of the last release needs it. */
    public static final String SEARCH_CAPABILITY = "vedette-search";

    /** The REPLCONF capa value for replying to REPLCONF CONFIRM, and not counting it as part of the stream. */
    public static final String CONFIRM_CAPABILITY = "vedette-confirm";

    /** Ends the +FULLRESYNC line to a Vedette replica in the first minute after an empty start. Unlike INFO, it needs no permission. */
    public static final String STARTED_EMPTY = "started-empty";

    /** The REPLCONF option of a reader that gets only committed changes. Its value is the snapshot's form: {@code rdb} or {@code commands}. */
    public static final String COMMITTED_OPTION = "vedette-committed";

    /** With this REPLCONF option, a standby reports the time of its data. It gets no reply. */
    public static final String STANDBY_OPTION = "vedette-standby";

    /** The REPLCONF option, with the value 1, of a client that follows the stream but must not count as a copy of the data. */
    public static final String READER_OPTION = "vedette-reader";

    /** The REPLCONF version that Vedette announces, so that a Valkey master sends its current format. */
    public static final String VALKEY_VERSION = "9.1.0";
}
