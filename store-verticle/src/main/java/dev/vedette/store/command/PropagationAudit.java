package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeyPositions;
import dev.vedette.keyspace.ContentDigest;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.state.stats.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An assertion for tests: a command that changes one of its keys must propagate something, or replicas and the AOF would
 * diverge. It compares the keys before and after the handler: small values by content, large ones by size and expiry time.
 */
final class PropagationAudit {

    private static final int HASHED_ELEMENTS_MAX = 32;
    private static final int HASHED_BYTES_MAX = 4096;

    private record Before(int arg, boolean byContent, long fingerprint) {}

    private final Call call;
    private final List<Before> keys = new ArrayList<>();
    private final long keyCount;
    private final long expirations;

    private PropagationAudit(Call call, List<KeyPositions.Key> positions) {
        this.call = call;
        this.keyCount = call.db().size();
        this.expirations = expirations();
        for (KeyPositions.Key key : positions) {
            Object entry = entry(key.arg());
            boolean byContent = entry != null && isSmall(entry);
            keys.add(new Before(key.arg(), byContent, fingerprint(entry, byContent)));
        }
    }

    /** Returns null for a command without data access of its own. A script's commands are audited one by one. */
    static @Nullable PropagationAudit before(Call call) {
        Command command = call.command();
        List<KeyPositions.Key> positions = command.keysIn(call.args());
        if (command.has(CommandFlag.RUNS_SCRIPTS) || (positions == null && !command.has(CommandFlag.WRITE))) {
            return null;
        }
        return new PropagationAudit(call, positions == null ? List.of() : positions);
    }

    /** Throws if the data has changed, unless something expired meanwhile, which the keyspace propagates itself. */
    void requireUnchanged() {
        if (expirations() != expirations) {
            return;
        }
        if (call.db().size() != keyCount
                || keys.stream().anyMatch(key -> fingerprint(entry(key.arg()), key.byContent()) != key.fingerprint())) {
            throw new IllegalStateException(
                    "'" + call.command().fullName() + "' changed the data but propagated nothing");
        }
    }

    private long expirations() {
        return call.stats().get(Counter.EXPIRED_KEYS) + call.stats().get(Counter.EXPIRED_FIELDS);
    }

    private @Nullable Object entry(int arg) {
        Args args = call.args();
        return call.db().peekRaw(args.array(arg), args.offset(arg), args.length(arg));
    }

    private static boolean isSmall(Object entry) {
        if (Entries.isString(entry)) {
            return size(entry) <= HASHED_BYTES_MAX;
        }
        return Objects.requireNonNull(Entries.value(entry)).digestEffort() <= HASHED_ELEMENTS_MAX
                && Entries.memoryBytes(entry) <= HASHED_BYTES_MAX;
    }

    private static long size(Object entry) {
        return Entries.isString(entry)
                ? Entries.stringLength(entry)
                : Objects.requireNonNull(Entries.value(entry)).size();
    }

    private static long fingerprint(@Nullable Object entry, boolean byContent) {
        if (entry == null) {
            return 0;
        }
        return byContent
                ? ContentDigest.exact(entry)
                : Objects.hash(Entries.type(entry), size(entry), Entries.expireAt(entry));
    }
}
