package dev.vedette.timeseries;

import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ModuleType;
import java.util.List;

/** The counterpart of Redis's time series module. */
public final class TimeSeriesExtension implements Extension {

    @Override
    public String name() {
        return "timeseries";
    }

    @Override
    public int version() {
        return 80_800;
    }

    @Override
    public List<ModuleType<?>> types() {
        return List.of(new TimeSeriesType());
    }

    @Override
    public boolean replaces(String library) {
        return library.matches("redistimeseries([.-].*)?");
    }
}
