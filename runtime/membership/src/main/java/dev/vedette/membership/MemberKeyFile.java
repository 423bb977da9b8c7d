package dev.vedette.membership;

/**
 * The secret and TLS files that protect cluster traffic. Each is set by a command-line option or an environment
 * variable.
 */
public enum MemberKeyFile {
    /** The secret that all members share. */
    SECRET("--cluster-secret-file", "VEDETTE_CLUSTER_SECRET_FILE"),
    /** This member's certificate, followed by any intermediate certificates. */
    CERTIFICATE("--cluster-cert-file", "VEDETTE_CLUSTER_CERT_FILE"),
    /** The certificate's private key. */
    KEY("--cluster-key-file", "VEDETTE_CLUSTER_KEY_FILE"),
    /** The CA certificates for verifying other members. */
    AUTHORITIES("--cluster-ca-cert-file", "VEDETTE_CLUSTER_CA_CERT_FILE");

    private final String option;
    private final String variable;

    MemberKeyFile(String option, String variable) {
        this.option = option;
        this.variable = variable;
    }

    /** Returns the command-line option that takes the file name. */
    public String option() {
        return option;
    }

    /** Returns the environment variable that is used if the option is absent. */
    public String variable() {
        return variable;
    }
}
