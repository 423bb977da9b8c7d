package dev.vedette.search.cluster;

import dev.vedette.store.extension.Shards.Shard;

/** Classifies the error replies of other shards, and describes them to the client. */
final class ShardErrors {

    static final String DIFFERENCE_REMEDY =
            "; if this lasts, check its log and that cluster_feature_level is at least 2";

    private static final String TRY_AGAIN = "TRYAGAIN ";

    private ShardErrors() {}

    /** Returns whether the shard has refused the internal command without running it. */
    static boolean isRefusal(String error) {
        return isDenied(error) || error.startsWith("ERR unknown command");
    }

    static String name(Shard shard) {
        return "shard " + shard.address() + " (" + shard.masterId() + ")";
    }

    /** Returns the error as a clause, with a remedy if there is one. */
    static String cause(String error) {
        if (isDenied(error)) {
            return error
                    + " (check masteruser and masterauth, whose user needs +@search and access to the index's keys)";
        }
        if (isRefusal(error)) {
            return "it does not support search; upgrade it";
        }
        return error.startsWith(TRY_AGAIN) ? error.substring(TRY_AGAIN.length()) : error;
    }

    private static boolean isDenied(String error) {
        return code(error).equals("NOAUTH") || code(error).equals("NOPERM");
    }

    private static String code(String error) {
        int space = error.indexOf(' ');
        return space < 0 ? error : error.substring(0, space);
    }
}
