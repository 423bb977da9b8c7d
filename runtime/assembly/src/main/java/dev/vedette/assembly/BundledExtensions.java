package dev.vedette.assembly;

import dev.vedette.array.ArrayExtension;
import dev.vedette.json.JsonExtension;
import dev.vedette.probabilistic.ProbabilisticExtension;
import dev.vedette.search.SearchExtension;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.timeseries.TimeSeriesExtension;
import dev.vedette.vectorset.VectorSetExtension;
import java.util.List;

/** Names the extensions, because a service lookup opens every jar, and shading can drop the service files. */
public final class BundledExtensions {

    private BundledExtensions() {}

    /** Must run before any other use of the store. */
    public static void install() {
        InstalledExtensions.installOnce(List.of(
                new JsonExtension(),
                new ProbabilisticExtension(),
                new SearchExtension(),
                new TimeSeriesExtension(),
                new VectorSetExtension(),
                new ArrayExtension()));
    }
}
