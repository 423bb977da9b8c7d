package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.wire.tls.Encryption;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the {@link ReplicationSettings} to the replication verticle whenever they change. */
public final class ReplicationSettingsFeed {

    private final ServerConfig config;
    private final ReplicationOutbox outbox;
    private final Supplier<@Nullable Encryption> encryption;
    private boolean starting = true;

    /** @param encryption returns the TLS for the connection to the master, or null */
    public ReplicationSettingsFeed(
            ServerConfig config, ReplicationOutbox outbox, Supplier<@Nullable Encryption> encryption) {
        this.config = config;
        this.outbox = outbox;
        this.encryption = encryption;
        config.afterChange(this::send, ReplicationSettings.DIRECTIVES.toArray(String[]::new));
    }

    /** Sends the settings now, and again after {@link ReplicationSettings#STARTING_MILLIS}. */
    public void start(ServerClock clock) {
        send();
        clock.after(ReplicationSettings.STARTING_MILLIS, () -> {
            starting = false;
            send();
        });
    }

    public void send() {
        outbox.tell(new ToReplication.ConfigChanged(ReplicationSettings.of(config, encryption.get(), starting)));
    }
}
