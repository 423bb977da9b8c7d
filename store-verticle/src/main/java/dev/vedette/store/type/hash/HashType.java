package dev.vedette.store.type.hash;

import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.store.type.table.Slice;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Hashes, with their field TTLs. */
public final class HashType implements DataType<HashValue> {

    /** A hash with field TTLs is rewritten as one RESTORE up to this size. The receiver must buffer that command. */
    private static final int RESTORED_BYTES_MAX = 1 << 20;

    private static final byte[] HPEXPIREAT = ByteText.bytes("HPEXPIREAT");
    private static final byte[] FIELDS = ByteText.bytes("FIELDS");
    private static final byte[] ONE = ByteText.bytes("1");

    @FunctionalInterface
    private interface PairWriter {
        void write(Slice field, Slice value, long expireAtMillis) throws IOException;
    }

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
        forEach(hash, (field, value, expireAt) -> {
            if (expiring) {
                out.fieldExpireAt(expireAt);
            }
            field.writeTo(out);
            value.writeTo(out);
        });
    }

    private static void forEach(HashValue hash, PairWriter writer) throws IOException {
        try {
            hash.forEach((field, value, expireAt) -> {
                try {
                    writer.write(field, value, expireAt);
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
        boolean expiring = hash.nextFieldExpiryMillis() != Long.MAX_VALUE;
        if (expiring && (hash.blobBytes() <= RESTORED_BYTES_MAX || hash.hasFarFieldExpiry())) {
            return false;
        }
        out.beginElements("HMSET", key, hash.size(), 2);
        forEach(hash, (field, value, _) -> {
            out.element(field.view());
            out.argument(value.view());
        });
        if (expiring) {
            forEach(hash, (field, _, expireAt) -> {
                if (expireAt != -1) {
                    out.command(HPEXPIREAT, key, Decimals.bytes(expireAt), FIELDS, ONE, field.toArray());
                }
            });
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
        hash.forEach((field, value, expireAt) ->
                longest[0] = Math.max(longest[0], Math.max(field.length(), value.length())));
        return longest[0] <= settings.hashMaxListpackValue;
    }
}
