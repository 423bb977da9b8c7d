package dev.vedette.timeseries;

import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.store.extension.OtherKeys;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.series.RuleLinks;
import dev.vedette.timeseries.series.SeriesFormat;
import dev.vedette.timeseries.series.SeriesValue;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The time series type. */
final class TimeSeriesType implements ModuleType<SeriesValue> {

    @Override
    public String name() {
        return SeriesValue.TYPE_NAME;
    }

    @Override
    public List<ModuleCommand> commands() {
        return TimeSeriesCommands.FAMILY;
    }

    @Override
    public int version() {
        return SeriesFormat.NEWEST_VERSION;
    }

    @Override
    public int version(SeriesValue value) {
        return SeriesFormat.version(value);
    }

    @Override
    public void writeFields(SeriesValue value, ModuleWriter out) throws IOException {
        SeriesFormat.write(value, out);
    }

    @Override
    public @Nullable Value readFields(ModuleReader in, Consumer<Value> attach) throws IOException {
        return SeriesFormat.read(in, attach);
    }

    @Override
    public SeriesValue withoutReferences(SeriesValue value) {
        return value.withoutRules();
    }

    @Override
    public void beforeRename(SeriesValue value, byte[] newKey, OtherKeys keys) {
        new RuleLinks(keys).rename(value, ByteText.of(newKey));
    }
}
