package dev.vedette.array;

import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ModuleType;
import java.util.List;

/** Provides the array type, which Redis builds in. */
public final class ArrayExtension implements Extension {

    @Override
    public String name() {
        return "array";
    }

    @Override
    public int version() {
        return 1;
    }

    @Override
    public boolean isModule() {
        return false;
    }

    @Override
    public List<ModuleType<?>> types() {
        return List.of(new ArrayType());
    }

    @Override
    public boolean replaces(String library) {
        return false;
    }
}
