package dev.vedette.search.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.DefinitionChange;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.syntax.ByteText;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of definitions in the cluster's map. An index is its FT.CREATE, and an alias is {@code @} and its index's name.
 * Names and arguments are URL-encoded, and separated by spaces.
 */
final class MapEntries {

    /** A change has at most four entries, and must fit into one entry of the Raft log. */
    static final int BYTES_MAX = 120_000;

    private MapEntries() {}

    static String key(String name) {
        return URLEncoder.encode(name, UTF_8);
    }

    static String name(String key) {
        return URLDecoder.decode(key, UTF_8);
    }

    static boolean isAlias(String text) {
        return text.startsWith("@");
    }

    /** Returns the entry that a {@linkplain DefinitionChange#command command} leaves, or an empty text for a removal. */
    static String text(byte[][] command) {
        List<String> arguments = Stream.of(command)
                .map(argument -> URLEncoder.encode(ByteText.of(argument), ISO_8859_1))
                .toList();
        return switch (arguments.getFirst()) {
            case "FT.CREATE" -> String.join(" ", arguments);
            case "FT.ALIASADD", "FT.ALIASUPDATE" -> "@" + arguments.getLast();
            default -> "";
        };
    }

    /** Returns the entry's size, and throws if it is too large. */
    static int checkedSize(String key, String text) {
        if (key.length() + text.length() > BYTES_MAX) {
            throw new SearchException(
                    "ERR The definition of " + name(key) + " exceeds a cluster's limit of " + BYTES_MAX + " bytes");
        }
        return key.length() + text.length();
    }

    /** Returns the index of a key, following an alias. {@code entries} returns an empty text for a missing key. */
    static @Nullable IndexDefinition find(String key, Function<String, String> entries, ExtensionHost host) {
        String own = entries.apply(key);
        String text = isAlias(own) ? entries.apply(own.substring(1)) : own;
        if (text.isEmpty()) {
            return null;
        }
        byte[][] create = Stream.of(text.split(" ", -1))
                .map(argument -> ByteText.bytes(URLDecoder.decode(argument, ISO_8859_1)))
                .toArray(byte[][]::new);
        return DefinitionParser.create(Args.of(create), host::jsonPathError);
    }
}
