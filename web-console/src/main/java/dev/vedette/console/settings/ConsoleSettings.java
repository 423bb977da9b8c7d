package dev.vedette.console.settings;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The console's settings. {@code ConsoleOptions} documents each of them. */
public interface ConsoleSettings {
    String host();

    int port();

    boolean readOnly();

    List<String> nodes();

    List<String> sentinels();

    List<String> allowedHosts();

    int pollMillis();

    int commandTimeoutMillis();

    NodeLogins logins();

    AccessSettings access();

    List<String> webhooks();

    List<Path> outboundCaFiles();

    boolean needsLogin();

    @Nullable
    Path usersFile();

    @Nullable
    Path besideHistory(String name);
}
