package dev.vedette.tools.transfer.copy;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.resp.HashSlot;
import java.util.List;

/** A key of the source. Its name has one byte per char. */
public record Key(int database, String name) {

    static List<Key> of(long database, List<byte[]> names) {
        return names.stream()
                .map(name -> new Key((int) database, ByteText.of(name)))
                .toList();
    }

    byte[] bytes() {
        return ByteText.bytes(name);
    }

    /** Returns the quoted name for a message, with the database unless it is 0. */
    @Override
    public String toString() {
        return Quoting.quote(name) + (database == 0 ? "" : " in database " + database);
    }

    int slot() {
        return HashSlot.of(bytes());
    }
}
