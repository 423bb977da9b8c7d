package dev.vedette.search.cluster;

import dev.vedette.syntax.ByteText;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The key prefixes that a client is known to have access to. They accompany a forwarded command, which runs as the replication
 * user, because an index of the same name may cover other keys on another shard.
 */
final class Grants {

    /** @param prefix one byte per char */
    private record Grant(String prefix, boolean write) {}

    private final Set<Grant> grants = new LinkedHashSet<>();

    /** Returns whether the client has the access, and records it if so. */
    boolean check(BiPredicate<byte[], Boolean> access, byte[] prefix, boolean write) {
        boolean permitted = access.test(prefix, write);
        if (permitted) {
            grants.add(new Grant(ByteText.of(prefix), write));
        }
        return permitted;
    }

    boolean covers(byte[] prefix, boolean write) {
        return grants.contains(new Grant("", write)) || grants.contains(new Grant(ByteText.of(prefix), write));
    }

    byte[] encode() {
        Encoder out = new Encoder();
        out.list(grants, grant -> {
            out.bytes(ByteText.bytes(grant.prefix()));
            out.flag(grant.write());
        });
        return out.toBytes();
    }

    static Grants decode(byte[] message) {
        Grants decoded = new Grants();
        decoded.grants.addAll(Decoder.read(
                message, in -> in.list(() -> new Grant(ByteText.of(in.bytes()), in.flag()))));
        return decoded;
    }
}
