package dev.vedette.store.type.set;

import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.util.List;

/** Sets. */
public final class SetType implements DataType<SetValue> {

    @Override
    public String name() {
        return ValueType.SET.word();
    }

    @Override
    public List<List<Command>> commands() {
        return List.of(SetCommands.FAMILY);
    }

    @Override
    public void write(SetValue set, RdbWriter out) throws IOException {
        out.beginSet(set.size());
        for (SetValue.Members at = set.members(); at.next(); ) {
            at.member().writeTo(out);
        }
    }

    @Override
    public boolean rewrite(byte[] key, SetValue set, CommandWriter out) throws IOException {
        out.beginElements("SADD", key, set.size(), 1);
        for (SetValue.Members at = set.members(); at.next(); ) {
            out.element(at.member().view());
        }
        return true;
    }

    @Override
    public String encoding(SetValue set, Settings settings) {
        return SetCommands.isListpack(set, settings) ? "listpack" : set.encoding();
    }

    @Override
    public PackableValue emptyPackable() {
        return new SetValue();
    }
}
