package dev.vedette.store.type;

import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.wire.rdb.RdbPieces;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.util.List;

/** The type of all values that no registered type can read. It writes them back unchanged. */
final class OpaqueType implements DataType<OpaqueValue> {

    @Override
    public String name() {
        return ValueType.MODULE.word();
    }

    @Override
    public List<List<Command>> commands() {
        return List.of();
    }

    @Override
    public boolean redisCanCopy() {
        return false;
    }

    @Override
    public void write(OpaqueValue value, RdbWriter out) throws IOException {
        out.opaque(value.rdbType(), RdbPieces.of(value.views()));
    }
}
