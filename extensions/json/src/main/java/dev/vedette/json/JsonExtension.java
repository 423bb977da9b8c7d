package dev.vedette.json;

import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.ModuleType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The counterpart of Redis's JSON module. */
public final class JsonExtension implements Extension, JsonDocument.PathSyntax {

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
    public @Nullable String pathError(String path) {
        return PathCheck.error(path);
    }

    @Override
    public boolean replaces(String library) {
        return library.matches("(re|redis|valkey[-_]?)?json([.-].*)?");
    }
}
