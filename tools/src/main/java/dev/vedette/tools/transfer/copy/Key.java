package dev.vedette.tools.transfer.copy;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.HashSlot;
import java.util.List;

/** A key of the source. Its name has one byte per char. */
record Key(int database, String name) {

    static List<Key> of(long database, List<byte[]> names) {
        return names.stream()
                .map(name -> new Key((int) database, ByteText.of(name)))
                .toList();
    }

    byte[] bytes() {
        return ByteText.bytes(name);
    }

    int slot() {
        return HashSlot.of(bytes());
    }
}
