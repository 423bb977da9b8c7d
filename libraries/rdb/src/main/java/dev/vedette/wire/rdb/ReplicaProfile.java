package dev.vedette.wire.rdb;

import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The facts that decide whether a replica can be served.
 *
 * @param announced the version from REPLCONF, or null if the replica announced none, as Redis does
 * @param allModules whether the replica announced {@link #MODULES_CAPABILITY}
 * @param search whether the replica announced {@link #SEARCH_CAPABILITY}
 * @param assumed repl-assumed-replica-version, which applies if the version cannot be queried either
 * @param features the features of the requested data at the time of PSYNC, each with a description of one key or library
 *     that uses it
 */
@ApiStatus.Internal
public record ReplicaProfile(
        @Nullable ServerVersion announced,
        boolean allModules,
        boolean search,
        ServerVersion assumed,
        Map<DataFeature, String> features) {

    /** The REPLCONF capa value by which Vedette identifies itself. It takes precedence over REPLCONF version. */
    public static final String CAPABILITY = "vedette";

    /** The REPLCONF capa value for having all of {@link BundledModule#PROBED}. A Vedette without it may predate them. */
    public static final String MODULES_CAPABILITY = "vedette-modules-3";

    /** Like {@link #MODULES_CAPABILITY}, for masters that predate {@link BundledModule#SUGGESTIONS}. */
    public static final String FIRST_MODULES_CAPABILITY = "vedette-modules";

    /** Like {@link #MODULES_CAPABILITY}, for masters that predate time series, vector sets and arrays. */
    public static final String SECOND_MODULES_CAPABILITY = "vedette-modules-2";

    /** The REPLCONF capa value for having {@link BundledModule#SEARCH}. */
    public static final String SEARCH_CAPABILITY = "vedette-search";

    /** The REPLCONF capa value for replying to REPLCONF CONFIRM, and not counting it as part of the stream. */
    public static final String CONFIRM_CAPABILITY = "vedette-confirm";

    /** The REPLCONF version that Vedette announces, so that a Valkey master sends its current format. */
    public static final String VALKEY_VERSION = "9.1.0";
}
