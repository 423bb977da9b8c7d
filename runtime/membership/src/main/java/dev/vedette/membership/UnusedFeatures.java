package dev.vedette.membership;

import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.ManagementCenterConfig;
import com.hazelcast.config.NetworkConfig;
import java.util.ArrayList;
import java.util.List;

/**
 * Disables the Hazelcast features that are not needed for votes and event bus subscriptions, regardless of the
 * configuration. Each one is attack surface for anyone who can reach a member's port.
 */
final class UnusedFeatures {

    private UnusedFeatures() {}

    /** Disables the features, and returns the XML element names of those that the configuration had enabled. */
    @SuppressWarnings({"deprecation", "removal"}) // Deprecated features must be disabled too.
    static List<String> switchOff(Config config) {
        List<String> had = new ArrayList<>();
        NetworkConfig network = config.getNetworkConfig();
        ManagementCenterConfig management = config.getManagementCenterConfig();
        note("rest-api", network.getRestApiConfig().isEnabled(), had);
        network.getRestApiConfig().setEnabled(false);
        note("rest", config.getRestConfig().isEnabled(), had);
        config.getRestConfig().setEnabled(false);
        note("memcache-protocol", network.getMemcacheProtocolConfig().isEnabled(), had);
        network.getMemcacheProtocolConfig().setEnabled(false);
        note("jet", config.getJetConfig().isEnabled(), had);
        config.getJetConfig().setEnabled(false).setResourceUploadEnabled(false);
        note("management-center scripting-enabled", management.isScriptingEnabled(), had);
        management.setScriptingEnabled(false).setConsoleEnabled(false).setDataAccessEnabled(false);
        note("user-code-namespaces", config.getNamespacesConfig().isEnabled(), had);
        config.getNamespacesConfig().setEnabled(false);
        note("user-code-deployment", config.getUserCodeDeploymentConfig().isEnabled(), had);
        config.getUserCodeDeploymentConfig().setEnabled(false);
        config.getSerializationConfig().setJavaSerializationFilterConfig(exceptionsAndClusterState());
        return had;
    }

    private static void note(String element, boolean on, List<String> had) {
        if (on) {
            had.add(element);
        }
    }

    /**
     * Returns the allowlist for Java deserialization. Members use it only for exceptions and for the cluster state
     * during a merge. Subscriptions, node details, ballots and Hazelcast's other operations have their own serializers.
     */
    private static JavaSerializationFilterConfig exceptionsAndClusterState() {
        JavaSerializationFilterConfig filter = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
        filter.getWhitelist()
                .addPackages(
                        "java.lang",
                        "com.hazelcast.config",
                        "com.hazelcast.core",
                        "com.hazelcast.internal.cluster.impl",
                        "com.hazelcast.map",
                        "com.hazelcast.nio.serialization",
                        "com.hazelcast.partition",
                        "com.hazelcast.spi.exception",
                        "com.hazelcast.spi.impl.operationservice",
                        "com.hazelcast.splitbrainprotection")
                .addClasses(
                        "[Ljava.lang.StackTraceElement;",
                        "com.hazelcast.cluster.ClusterState",
                        "com.hazelcast.internal.partition.PartitionStateVersionMismatchException",
                        "com.hazelcast.transaction.TransactionException",
                        "com.hazelcast.transaction.TransactionNotActiveException",
                        "com.hazelcast.transaction.TransactionTimedOutException",
                        "java.io.EOFException",
                        "java.io.IOException",
                        "java.net.ConnectException",
                        "java.net.SocketException",
                        "java.util.ArrayList",
                        "java.util.Collections$EmptyList",
                        "java.util.ConcurrentModificationException",
                        "java.util.NoSuchElementException",
                        "java.util.concurrent.CancellationException",
                        "java.util.concurrent.CompletionException",
                        "java.util.concurrent.ExecutionException",
                        "java.util.concurrent.RejectedExecutionException",
                        "java.util.concurrent.TimeoutException");
        return filter;
    }
}
