package dev.vedette.net;

import java.util.List;

/** The names of the environment variables with the address, login and TLS settings of the tools and the console. */
public final class ToolVariables {

    public static final String PASSWORD = "REDISCLI_AUTH";
    public static final String KEY_PASSWORD = "VEDETTE_KEY_PASS";

    // There is no VEDETTE_PORT, because Kubernetes sets that to a URL for a Service named vedette.
    public static final String NODE = "VEDETTE_NODE";
    public static final String SENTINEL = "VEDETTE_SENTINEL";
    public static final String MASTER_NAME = "VEDETTE_MASTER_NAME";
    public static final String TRUSTED_HOST = "VEDETTE_TRUSTED_HOST";
    public static final String USER = "VEDETTE_USER";
    public static final String PASSWORD_FILE = "VEDETTE_PASSWORD_FILE";
    public static final String SENTINEL_USER = "VEDETTE_SENTINEL_USER";
    public static final String SENTINEL_PASSWORD_FILE = "VEDETTE_SENTINEL_PASSWORD_FILE";
    public static final String TLS = "VEDETTE_TLS";
    public static final String CACERT = "VEDETTE_CACERT";
    public static final String CERT = "VEDETTE_CERT";
    public static final String KEY = "VEDETTE_KEY";
    public static final String KEY_PASSWORD_FILE = "VEDETTE_KEY_PASSWORD_FILE";

    /** A launcher removes these for a child process that must not reach the operator's deployment. */
    public static final List<String> ALL = List.of(
            PASSWORD,
            KEY_PASSWORD,
            NODE,
            SENTINEL,
            MASTER_NAME,
            TRUSTED_HOST,
            USER,
            PASSWORD_FILE,
            SENTINEL_USER,
            SENTINEL_PASSWORD_FILE,
            TLS,
            CACERT,
            CERT,
            KEY,
            KEY_PASSWORD_FILE);

    private ToolVariables() {}
}
