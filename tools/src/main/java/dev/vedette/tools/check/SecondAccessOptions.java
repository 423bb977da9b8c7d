package dev.vedette.tools.check;

import dev.vedette.tools.connection.CredentialOptions;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The credentials and TLS settings for the second deployment of a comparison. */
final class SecondAccessOptions {

    @Option(
            names = "--second-user",
            paramLabel = "USER",
            description = "ACL user for the second address. Without any --second-* option, both use the options above.")
    private @Nullable String user;

    @Option(names = "--second-password-file", paramLabel = "FILE", description = "File with its password.")
    private @Nullable Path passwordFile;

    @Option(names = "--second-tls", negatable = true, description = "Whether to connect to it over TLS.")
    private @Nullable Boolean tls;

    @Option(names = "--second-cacert", paramLabel = "FILE", description = "Its CA certificates (PEM).")
    private @Nullable Path caFile;

    @Option(names = "--second-cert", paramLabel = "FILE", description = "The client certificate for it (PEM).")
    private @Nullable Path certificate;

    @Option(names = "--second-key", paramLabel = "FILE", description = "That certificate's private key (PEM).")
    private @Nullable Path key;

    boolean isGiven() {
        return user != null
                || passwordFile != null
                || tls != null
                || caFile != null
                || certificate != null
                || key != null;
    }

    CredentialOptions orElse(CredentialOptions first) {
        return isGiven()
                ? first.with("--second-", user, passwordFile, tls != null && tls, caFile, certificate, key)
                : first;
    }
}
