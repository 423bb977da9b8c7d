package dev.vedette.store.type.string;

import dev.vedette.keyspace.StringValue;
import dev.vedette.keyspace.Value;
import dev.vedette.wire.rdb.RdbString;
import java.io.IOException;
import java.util.function.Consumer;

/** Builds large strings from an RDB. */
public final class StringLoader {
    private StringLoader() {}

    /** Reads the string into a new value. {@code attach} moves that value off-heap. */
    public static StringValue read(RdbString in, Consumer<Value> attach) throws IOException {
        StringValue string = new StringValue();
        attach.accept(string);
        int length = Math.toIntExact(in.length());
        in.copyTo((array, offset, count) -> string.append(array, offset, count, length));
        return string;
    }
}
