package dev.vedette.store.extension;

import dev.vedette.keyspace.Value;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys of the client's database, whether or not an argument names them. Nothing here checks ACLs, except {@link #readAccess}. In
 * cluster mode, a write must stay within the hash slot of the command's keys. Valid until the handler returns.
 */
public interface OtherKeys {

    /** Returns a key's value for reading, or null if the key is missing or has another type. */
    <V extends Value> @Nullable V read(byte[] key, Class<V> type);

    /** Like {@link #read}, but the caller may modify the value. */
    <V extends Value> @Nullable V write(byte[] key, Class<V> type);

    /**
     * Returns whether a key may be on another shard, or on its way there, because its hash slot is moving key by key. A client's write that
     * needs the key must then fail with TRYAGAIN.
     */
    boolean mayHaveMoved(byte[] key);

    /** Stores a value without a TTL. Returns false if the key exists. */
    boolean putIfAbsent(byte[] key, Value value);

    /** Like {@link ModuleCall#modified}, with a module event or none. */
    void modified(byte[] key, @Nullable String event);

    /** Returns the keys whose values have this index term, in any order. They may have expired. */
    List<byte[]> withTerm(String term);

    /** Returns an upper bound of the size of {@link #withTerm}, in constant time. */
    int countWithTerm(String term);

    /** Runs a change of the index terms of a writable value. */
    void changeTerms(byte[] key, Runnable change);

    /** Returns whether the client may read a key. A denial enters the ACL LOG. The result stays valid while the reply is deferred. */
    Predicate<byte[]> readAccess();
}
