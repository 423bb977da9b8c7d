package dev.vedette.wire.rdb;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;

/** Decodes a validated block of stream entries. {@link StreamBlob} describes the layout. */
@ApiStatus.Internal
public final class StreamEntries {

    private StreamEntries() {}

    /** Passes the ID of each live entry, and its fields and values in alternation. */
    public static void forEach(
            long baseMillis, long baseSequence, byte[] block, BiConsumer<String, List<byte[]>> receiver) {
        ListpackBlob listpack = new ListpackBlob(block, block.length);
        listpack.validate();
        // The numbers of live and deleted entries.
        listpack.skip();
        listpack.skip();
        List<byte[]> commonFields = new ArrayList<>();
        for (long left = listpack.nextInteger(); left > 0; left--) {
            commonFields.add(listpack.next());
        }
        listpack.skip();
        while (listpack.hasNext()) {
            long flags = listpack.nextInteger();
            String id = id(baseMillis + listpack.nextInteger(), baseSequence + listpack.nextInteger());
            boolean common = (flags & StreamBlob.SAME_FIELDS) != 0;
            long fields = common ? commonFields.size() : listpack.nextInteger();
            List<byte[]> elements = new ArrayList<>();
            for (int i = 0; i < fields; i++) {
                elements.add(common ? commonFields.get(i) : listpack.next());
                elements.add(listpack.next());
            }
            listpack.skip();
            if ((flags & StreamBlob.DELETED) == 0) {
                receiver.accept(id, elements);
            }
        }
    }

    /** Formats an ID as commands and replies do. */
    public static String id(long millis, long sequence) {
        return Long.toUnsignedString(millis) + "-" + Long.toUnsignedString(sequence);
    }
}
