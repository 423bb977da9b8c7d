package dev.vedette.store.type.hash;

import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Hashes, with their field TTLs. */
public final class HashType implements DataType<HashValue> {

    @Override
    public String name() {
        return ValueType.HASH.word();
    }

    @Override
    public List<List<Command>> commands() {
        return List.of(HashCommands.FAMILY, FieldExpiryCommands.FAMILY);
    }

    @Override
    public void write(HashValue hash, RdbWriter out) throws IOException {
        long earliest = hash.nextFieldExpiryMillis();
        if (earliest == Long.MAX_VALUE) {
            writeWithoutTtls(hash, out);
        } else {
            out.beginExpiringHash(hash.size(), earliest);
            fields(hash, true, out);
        }
    }

    /** Writes the hash without its field TTLs, in the form that every server accepts. */
    public static void writeWithoutTtls(HashValue hash, RdbWriter out) throws IOException {
        out.beginHash(hash.size());
        fields(hash, false, out);
    }

    private static void fields(HashValue hash, boolean expiring, RdbWriter out) throws IOException {
        try {
            hash.forEach((fields, fieldOffset, fieldLength, values, valueOffset, valueLength) -> {
                try {
                    if (expiring) {
                        out.fieldExpireAt(hash.expireAt(fields, fieldOffset, fieldLength));
                    }
                    out.element(fields, fieldOffset, fieldLength);
                    out.element(values, valueOffset, valueLength);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public boolean rewrite(byte[] key, HashValue hash, CommandWriter out) throws IOException {
        if (hash.nextFieldExpiryMillis() != Long.MAX_VALUE) {
            return false;
        }
        out.beginElements("HMSET", key, hash.size(), 2);
        try {
            hash.forEach((fields, fieldOffset, fieldLength, values, valueOffset, valueLength) -> {
                try {
                    out.element(fields, fieldOffset, fieldLength);
                    out.argument(values, valueOffset, valueLength);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return true;
    }

    /** A small hash with field TTLs has no encoding of its own here, so the name follows from the configured limits. */
    @Override
    public String encoding(HashValue hash, Settings settings) {
        return isListpackWithTtls(hash, settings) ? "listpackex" : hash.encoding();
    }

    @Override
    public PackableValue emptyPackable() {
        return new HashValue();
    }

    private static boolean isListpackWithTtls(HashValue hash, Settings settings) {
        if (hash.nextFieldExpiryMillis() == Long.MAX_VALUE || hash.size() > settings.hashMaxListpackEntries) {
            return false;
        }
        int[] longest = {0};
        hash.forEach((fields, fieldAt, fieldLength, values, valueAt, valueLength) ->
                longest[0] = Math.max(longest[0], Math.max(fieldLength, valueLength)));
        return longest[0] <= settings.hashMaxListpackValue;
    }
}
