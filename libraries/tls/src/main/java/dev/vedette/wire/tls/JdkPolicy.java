package dev.vedette.wire.tls;

import java.security.Security;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/** JVM-wide settings that make the JDK's TLS engine behave like the OpenSSL in Redis. An embedding application keeps its own. */
public final class JdkPolicy {

    private static final String DISABLED = "jdk.tls.disabledAlgorithms";

    /** Off by default here as well, but {@code tls-protocols} and {@code tls-ciphers} can enable them. */
    private static final Set<String> LEFT_TO_DIRECTIVES = Set.of("TLSv1", "TLSv1.1", "TLS_RSA_*");

    private static boolean algorithmsPending;

    private JdkPolicy() {}

    /**
     * Applies the settings. Must be called before the process first uses TLS, because the JDK reads them once. The list of
     * disabled algorithms changes only in {@link #beforeTlsUse}, because setting a security property scans the class path.
     */
    public static synchronized void applyToProcess() {
        algorithmsPending = true;
        // A server has one certificate and ignores SNI. The JDK would refuse names with an underscore or a trailing
        // dot.
        System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
        // Stateless tickets would outlive tls-session-cache-timeout. Netty applies this property to BoringSSL too.
        System.getProperties().putIfAbsent("jdk.tls.server.enableSessionTicketExtension", "false");
        System.getProperties().putIfAbsent("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    }

    /** Completes {@link #applyToProcess}. Does nothing in a process that did not call it. */
    public static synchronized void beforeTlsUse() {
        if (!algorithmsPending) {
            return;
        }
        algorithmsPending = false;
        String disabled = Security.getProperty(DISABLED);
        if (disabled != null) {
            Security.setProperty(
                    DISABLED,
                    Arrays.stream(disabled.split(","))
                            .map(String::strip)
                            .filter(entry -> !LEFT_TO_DIRECTIVES.contains(entry))
                            .collect(Collectors.joining(", ")));
        }
    }
}
