package dev.vedette.acl;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** One client connection, as the ACL engine sees it. */
public interface AclClient {

    /** Returns the client's user, or null for an internal client that no rule restricts. */
    @Nullable
    User user();

    /** Sets the client's user. An unauthenticated client has the default user. */
    void setUser(User user, boolean authenticated);

    boolean isAuthenticated();

    /** Returns the number of the selected database. */
    int database();

    /** Returns whether the client is between MULTI and EXEC. */
    boolean inTransaction();

    /** Returns the subscribed channels, including shard channels, as byte strings. */
    Collection<String> channels();

    /** Returns the subscribed patterns as byte strings. */
    Collection<String> patterns();

    /** Returns the client's line in CLIENT LIST. */
    String describe();

    /** Disconnects this client on behalf of {@code caller}, if there is one. A client that disconnects itself receives its reply first. */
    void disconnect(@Nullable AclClient caller);
}
