package dev.vedette.timeseries.command;

import dev.vedette.commands.Errors;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.timeseries.series.RuleLinks;
import dev.vedette.timeseries.series.SeriesValue;
import org.jspecify.annotations.Nullable;

/** Looks up the series of key arguments, with the errors of Redis's module. */
final class SeriesKeys {

    private SeriesKeys() {}

    static SeriesValue read(ModuleCall call, int arg) {
        return require(call, call.lookup(arg));
    }

    static SeriesValue write(ModuleCall call, int arg) {
        return require(call, call.lookupForWrite(arg));
    }

    /** Returns the series of an entry, and refuses a missing key. */
    static SeriesValue require(ModuleCall call, @Nullable Object entry) {
        if (call.valueOf(entry) instanceof SeriesValue series) {
            return series;
        }
        throw entry == null ? Refusal.of("the key does not exist") : new Refusal("ERR " + Errors.WRONGTYPE);
    }

    static RuleLinks links(ModuleCall call) {
        return new RuleLinks(call.otherKeys());
    }
}
