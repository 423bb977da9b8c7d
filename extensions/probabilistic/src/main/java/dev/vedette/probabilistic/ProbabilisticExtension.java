package dev.vedette.probabilistic;

import dev.vedette.probabilistic.bloom.BloomType;
import dev.vedette.probabilistic.countmin.CountMinType;
import dev.vedette.probabilistic.cuckoo.CuckooType;
import dev.vedette.probabilistic.tdigest.TDigestType;
import dev.vedette.probabilistic.topk.TopKType;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ModuleType;
import java.util.List;

/** The counterpart of Redis's Bloom module. */
public final class ProbabilisticExtension implements Extension {

    @Override
    public String name() {
        return "bf";
    }

    @Override
    public int version() {
        return 80_800;
    }

    @Override
    public List<ModuleType<?>> types() {
        return List.of(new BloomType(), new CuckooType(), new CountMinType(), new TopKType(), new TDigestType());
    }

    @Override
    public boolean replaces(String library) {
        return library.matches("(re|redis|valkey[-_]?)bloom([.-].*)?");
    }
}
