package dev.vedette.vectorset;

import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ModuleType;
import java.util.List;

/** The counterpart of Redis's vector set module. */
public final class VectorSetExtension implements Extension {

    @Override
    public String name() {
        return "vectorset";
    }

    @Override
    public int version() {
        return 1;
    }

    @Override
    public List<ModuleType<?>> types() {
        return List.of(new VectorSetType());
    }

    @Override
    public boolean replaces(String library) {
        return library.equals("vset");
    }
}
