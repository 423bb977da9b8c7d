package dev.vedette.console.settings;

import dev.vedette.console.api.Role;
import java.util.List;
import java.util.Map;

/** The settings for single sign-on. {@code AccessOptions.OpenId} documents each of them. */
public interface OpenIdSettings {
    String issuer();

    String clientId();

    String clientSecret();

    String redirectUrl();

    List<String> scopes();

    String roleClaim();

    Map<String, Role> roles();
}
