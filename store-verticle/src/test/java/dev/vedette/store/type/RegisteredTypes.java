package dev.vedette.store.type;

import dev.vedette.store.type.spi.DataType;
import java.util.Set;
import java.util.stream.Collectors;

/** Lets tests in other modules check that they have a case for every data type. */
public final class RegisteredTypes {

    private RegisteredTypes() {}

    /** Returns the names that TYPE reports, for the core types and for the extensions on the class path. */
    public static Set<String> names() {
        return DataTypes.ALL.stream().map(DataType::name).collect(Collectors.toSet());
    }
}
