package dev.vedette.store.family.acl;

import dev.vedette.acl.AclClient;
import dev.vedette.acl.AclHost;
import dev.vedette.acl.DenialCounts;
import dev.vedette.acl.User;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.client.ClientLine;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.memory.TableLimits;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Subscriptions;
import dev.vedette.syntax.ByteText;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The store's clients and settings, as the ACL engine sees them. */
final class StoreHost implements AclHost {

    private final ServerConfig config;
    private final ClientRegistry clients;
    private final ServerClock clock;
    private final TableLimits limits;

    /** Set once at startup. The dispatcher is created later, because it depends on the ACL checks. */
    @Nullable
    Dispatcher dispatcher;

    StoreHost(ServerConfig config, ClientRegistry clients, ServerClock clock, TableLimits limits) {
        this.limits = limits;
        this.config = config;
        this.clients = clients;
        this.clock = clock;
    }

    AclClient client(Session session) {
        return new Client(session, Objects.requireNonNull(dispatcher), clock);
    }

    @Override
    public List<AclClient> clients() {
        return clients.all().stream().map(this::client).toList();
    }

    @Override
    public long nowMillis() {
        return clock.nowMillis();
    }

    @Override
    public String setting(String directive) {
        return Objects.requireNonNull(config.show(directive), directive);
    }

    @Override
    public DenialCounts denials() {
        return clients.denials;
    }

    @Override
    public Path resolve(String path) {
        return config.resolve(path);
    }

    @Override
    public long logBytesMax() {
        return limits.logBytesMax();
    }

    @Override
    public @Nullable String memoryRefusal(long heldBytes, long moreBytes) {
        return limits.refusal("ACL users", heldBytes, moreBytes, "Delete some with ACL DELUSER");
    }

    private record Client(Session session, Dispatcher dispatcher, ServerClock clock) implements AclClient {

        @Override
        public @Nullable User user() {
            return session.account();
        }

        @Override
        public void setUser(User user, boolean authenticated) {
            session.assignUser(user, authenticated);
        }

        @Override
        public boolean isAuthenticated() {
            return session.isAuthenticated();
        }

        @Override
        public int database() {
            return session.database();
        }

        @Override
        public boolean inTransaction() {
            return session.inTransaction();
        }

        @Override
        public List<String> channels() {
            return subscribed(Subscriptions.Kind.CHANNEL, Subscriptions.Kind.SHARD);
        }

        @Override
        public List<String> patterns() {
            return subscribed(Subscriptions.Kind.PATTERN);
        }

        private List<String> subscribed(Subscriptions.Kind... kinds) {
            return Stream.of(kinds)
                    .flatMap(kind -> session.subscriptions(kind).stream())
                    .map(name -> ByteText.of(name.bytes()))
                    .toList();
        }

        @Override
        public String describe() {
            return ClientLine.of(session, clock.nowMillis());
        }

        @Override
        public void disconnect(@Nullable AclClient caller) {
            if (equals(caller)) {
                dispatcher.closeAfterReply(session);
            } else {
                dispatcher.close(session);
            }
        }
    }
}
