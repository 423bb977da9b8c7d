package dev.vedette.store.command;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.OtherKeys;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.wire.resp.HashSlot;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Gives the running command access to keys that its arguments do not name. */
record UnnamedKeys(Call call, Dataset dataset) implements OtherKeys {

    /** In quorum mode, the reply must then wait for the changes of this key too. */
    private Database databaseOf(byte[] key) {
        dataset.keyOffsets.usedUnnamedKey(key);
        return call.db();
    }

    @Override
    public <V extends Value> @Nullable V read(byte[] key, Class<V> type) {
        return ofType(databaseOf(key).lookup(key, 0, key.length), type);
    }

    @Override
    public <V extends Value> @Nullable V write(byte[] key, Class<V> type) {
        return ofType(databaseOf(key).lookupForWrite(key, 0, key.length), type);
    }

    private <V extends Value> @Nullable V ofType(@Nullable Object entry, Class<V> type) {
        Value value = call.valueOf(entry);
        return type.isInstance(value) ? type.cast(value) : null;
    }

    @Override
    public boolean mayHaveMoved(byte[] key) {
        Routing routing = call.dispatcher().routing();
        return routing != null
                && !call.fromMaster()
                && routing.movesKeyByKey(HashSlot.of(key))
                && (databaseOf(key).peek(key, 0, key.length) == null
                        || call.dispatcher().isTransferring(call.db().number(), key));
    }

    @Override
    public boolean putIfAbsent(byte[] key, Value value) {
        boolean absent = databaseOf(key).peek(key, 0, key.length) == null;
        if (absent) {
            databaseOf(key).put(key, 0, key.length, value, -1);
        }
        return absent;
    }

    @Override
    public void modified(byte[] key, @Nullable String event) {
        call.addChanges(1);
        dataset.keyChanges.touched(databaseOf(key), key);
        if (event != null) {
            call.notifyOnly(key, NotifyClass.MODULE, event);
        }
    }

    @Override
    public List<byte[]> withTerm(String term) {
        dataset.keyOffsets.searchedKeys();
        Database database = call.db();
        List<byte[]> keys = database.terms().keys(term);
        if (call.inClusterMode()) {
            keys.removeIf(key -> database.isHidden(HashSlot.of(key)));
        }
        return keys;
    }

    @Override
    public int countWithTerm(String term) {
        return call.db().terms().count(term);
    }

    @Override
    public void changeTerms(byte[] key, Runnable change) {
        call.db().terms().change(Objects.requireNonNull(call.db().peekRaw(key, 0, key.length)), change);
    }

    @Override
    public Predicate<byte[]> readAccess() {
        return call.fromMaster()
                ? _ -> true
                : call.dispatcher().accessControl().readAccess(call.session(), call.command(), call.args());
    }
}
