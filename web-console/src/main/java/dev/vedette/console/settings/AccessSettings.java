package dev.vedette.console.settings;

import dev.vedette.console.api.Role;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The settings for logins to the console. {@code AccessOptions} documents each of them. */
public interface AccessSettings {
    @Nullable
    Path usersFile();

    @Nullable
    OpenIdSettings openId();

    @Nullable
    Role anonymous();

    boolean protectMetrics();
}
