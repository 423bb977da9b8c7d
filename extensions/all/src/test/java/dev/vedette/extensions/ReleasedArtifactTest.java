package dev.vedette.extensions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.extension.Extension;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class ReleasedArtifactTest {

    @Test
    void aProgramThatDependsOnlyOnStoreVerticleFindsEveryExtension() {
        assertEquals(
                List.of(
                        "dev.vedette.array",
                        "dev.vedette.json",
                        "dev.vedette.probabilistic",
                        "dev.vedette.search",
                        "dev.vedette.timeseries",
                        "dev.vedette.vectorset"),
                ServiceLoader.load(Extension.class).stream()
                        .map(provider -> provider.type().getPackageName())
                        .sorted()
                        .toList());
    }
}
