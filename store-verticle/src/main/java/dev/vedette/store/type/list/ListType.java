package dev.vedette.store.type.list;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.util.List;

/** Lists. */
public final class ListType implements DataType<ListValue> {

    private static final int LISTPACK_HEADER_BYTES = 7;
    private static final int ELEMENT_OVERHEAD_BYTES = 2;

    /** The size for {@code list-max-listpack-size -1}. Each lower level doubles it. */
    private static final int FIRST_LEVEL_BYTES = 4096;

    private static final int LEVELS = 5;

    @Override
    public String name() {
        return ValueType.LIST.word();
    }

    @Override
    public List<List<Command>> commands() {
        return List.of(ListCommands.FAMILY, BlockingListCommands.FAMILY);
    }

    @Override
    public void write(ListValue list, RdbWriter out) throws IOException {
        out.beginList(list.size());
        list.read(0, list.size(), new RdbElements(out));
    }

    @Override
    public boolean rewrite(byte[] key, ListValue list, CommandWriter out) throws IOException {
        out.beginElements("RPUSH", key, list.size(), 1);
        for (ListValue.Cursor at = list.forward(0); at.next(); ) {
            out.element(at.view());
        }
        return true;
    }

    /** A small list has no encoding of its own here, so the name follows from its size and the configured limit. */
    @Override
    public String encoding(ListValue list, Settings settings) {
        return isListpack(list, settings.listMaxListpackSize) ? "listpack" : list.encoding();
    }

    @Override
    public PackableValue emptyPackable() {
        return new ListValue(-1);
    }

    private static boolean isListpack(ListValue list, int limit) {
        if (limit >= 0 && list.size() > Math.max(1, limit)) {
            return false;
        }
        long spare =
                ((long) FIRST_LEVEL_BYTES << (limit >= 0 ? 1 : -Math.max(limit, -LEVELS) - 1)) - LISTPACK_HEADER_BYTES;
        for (ListValue.Cursor at = list.forward(0); spare >= 0 && at.next(); ) {
            spare -= at.length() + ELEMENT_OVERHEAD_BYTES;
        }
        return spare >= 0;
    }

    private record RdbElements(RdbWriter out) implements ElementSink<IOException> {
        @Override
        public void element(byte[] array, int offset, int length) throws IOException {
            out.element(array, offset, length);
        }

        @Override
        public void element(Blob blob, int at, int length) throws IOException {
            out.element(blob.view(at, length));
        }
    }
}
