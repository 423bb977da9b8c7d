package dev.vedette.search.index;

import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ModuleCall;

/** An index reveals its keys, so its users need the ACL's permission for all of its prefixes. */
final class IndexAccess {

    private IndexAccess() {}

    /** Fails the call if it returns false. */
    static boolean permits(ModuleCall call, IndexDefinition definition, boolean write) {
        for (byte[] prefix : definition.prefixes()) {
            if (!call.mayAccessPrefix(prefix, write)) {
                call.logDeniedPrefix(prefix);
                call.fail("NOPERM User does not have the required permissions to "
                        + (write ? "modify the keys of" : "query") + " the index");
                return false;
            }
        }
        return true;
    }
}
