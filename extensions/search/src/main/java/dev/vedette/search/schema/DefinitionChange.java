package dev.vedette.search.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a command: one name gets a new meaning.
 *
 * @param index the index that the name stands for, as an alias unless it is its own name; null to remove the name
 */
public record DefinitionChange(String name, @Nullable IndexDefinition index, boolean deletesDocuments) {

    /** Returns whether the name has this meaning already, given its current one. */
    boolean isInPlace(@Nullable IndexDefinition current) {
        if (index == null || current == null) {
            return index == null && current == null;
        }
        return Arrays.deepEquals(DefinitionWriter.command(index), DefinitionWriter.command(current));
    }

    /** Returns the command that has this effect on a replica, given the name's current meaning. */
    public byte[][] command(@Nullable IndexDefinition current) {
        if (index == null) {
            return utf8(isOwnName(current) ? "FT.DROPINDEX" : "FT.ALIASDEL", name);
        }
        if (!isOwnName(index)) {
            return utf8("FT.ALIASUPDATE", name, index.name());
        }
        List<byte[]> create = new ArrayList<>(List.of(DefinitionWriter.command(index)));
        if (current == null && index.options().contains(IndexDefinition.Option.SKIPINITIALSCAN)) {
            create.add(2, "SKIPINITIALSCAN".getBytes(UTF_8));
        }
        return create.toArray(byte[][]::new);
    }

    /** Changes the definition, but deletes no document. */
    public void applyTo(LocalDefinitions local) {
        if (isInPlace(local.find(name))) {
            return;
        }
        local.removeAlias(name);
        if (index == null) {
            local.drop(name);
        } else if (isOwnName(index)) {
            local.put(index);
        } else {
            local.setAlias(name, index.name());
        }
    }

    private boolean isOwnName(@Nullable IndexDefinition definition) {
        return definition != null && definition.name().equals(name);
    }

    private static byte[][] utf8(String... arguments) {
        return Stream.of(arguments).map(text -> text.getBytes(UTF_8)).toArray(byte[][]::new);
    }
}
