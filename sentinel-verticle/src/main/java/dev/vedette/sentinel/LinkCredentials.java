package dev.vedette.sentinel;

import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.MasterSettings;
import dev.vedette.sentinel.observe.Credentials;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks up credentials and renamed commands for each link in the current settings. */
record LinkCredentials(RuntimeState runtime) implements Credentials {

    private @Nullable MasterSettings settingsOf(LinkId link) {
        if (!(link instanceof LinkId.ToNode node)) {
            return null;
        }
        @Nullable Master master = runtime.state().masters().get(node.master());
        return master == null ? null : master.settings();
    }

    @Override
    public Optional<LogIn> of(LinkId link) {
        if (link instanceof LinkId.ToPeer) {
            @Nullable String password = runtime.settings().sentinelPass();
            return password == null
                    ? runtime.config().requirepass().map(own -> new LogIn(Optional.empty(), own))
                    : Optional.of(
                            new LogIn(Optional.ofNullable(runtime.settings().sentinelUser()), password));
        }
        @Nullable MasterSettings its = settingsOf(link);
        @Nullable String password = its == null ? null : its.authPass();
        return its == null || password == null
                ? Optional.empty()
                : Optional.of(new LogIn(Optional.ofNullable(its.authUser()), password));
    }

    @Override
    public String name(LinkId link, String command) {
        @Nullable MasterSettings its = settingsOf(link);
        if (its != null) {
            for (Map.Entry<String, String> renamed : its.renamedCommands().entrySet()) {
                if (renamed.getKey().equalsIgnoreCase(command)) {
                    return renamed.getValue();
                }
            }
        }
        return command;
    }

    @Override
    public String myId() {
        return runtime.state().myId();
    }
}
