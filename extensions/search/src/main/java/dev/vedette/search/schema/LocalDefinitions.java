package dev.vedette.search.schema;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The indexes and aliases of one server. */
public interface LocalDefinitions {

    /** Returns an FT.CREATE for each index, then an FT.ALIASADD for each alias. */
    List<byte[][]> definitions();

    @Nullable
    IndexDefinition find(String nameOrAlias);

    void put(IndexDefinition definition);

    void drop(String name);

    void setAlias(String alias, String index);

    void removeAlias(String alias);
}
