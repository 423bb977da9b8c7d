package dev.vedette.json;

import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ModuleType;
import java.util.List;

/** The counterpart of Redis's JSON module. */
public final class JsonExtension implements Extension {

    @Override
    public String name() {
        return "ReJSON";
    }

    @Override
    public int version() {
        return 80_800;
    }

    @Override
    public List<ModuleType<?>> types() {
        return List.of(new JsonType());
    }

    @Override
    public boolean replaces(String library) {
        return library.matches("(re|redis|valkey[-_]?)?json([.-].*)?");
    }
}
