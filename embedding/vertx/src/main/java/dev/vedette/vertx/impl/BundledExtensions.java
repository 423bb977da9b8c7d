package dev.vedette.vertx.impl;

import dev.vedette.json.JsonExtension;
import dev.vedette.probabilistic.ProbabilisticExtension;
import dev.vedette.search.SearchExtension;
import dev.vedette.store.config.InstalledExtensions;
import java.util.List;

/** Names the extensions of embedded servers, because shading an application into one jar can drop their service files. */
final class BundledExtensions {

    private BundledExtensions() {}

    /** Must run before any other use of the store. */
    static void install() {
        InstalledExtensions.installOnce(
                List.of(new JsonExtension(), new ProbabilisticExtension(), new SearchExtension()));
    }
}
