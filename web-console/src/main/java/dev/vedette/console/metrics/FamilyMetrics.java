package dev.vedette.console.metrics;

import dev.vedette.health.Assessment;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.metrics.InfoMetrics;
import dev.vedette.metrics.Samples;
import dev.vedette.wire.tls.CertificateInfo;
import io.prometheus.metrics.model.snapshots.Labels;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * One scrape's state, which any thread may render in the Prometheus text format.
 *
 * @param view the state at the time of the scrape
 * @param failovers failovers since the console started
 * @param missingOnBus the number of Hazelcast cluster members that do not report on the event bus
 */
record FamilyMetrics(DeploymentView view, List<FailoverCounts.Count> failovers, int missingOnBus) {

    /** Renders the metrics of the deployment as a whole, which a node adds to its own. */
    Buffer ofDeployment() {
        Samples samples = new Samples();
        addDeployment(samples);
        return samples.text();
    }

    /** Also renders the metrics of every known node, labelled with {@code instance}, and those of the console's certificates. */
    Buffer ofConsole(List<CertificateInfo> certificates) {
        Samples samples = new Samples();
        for (NodeView node : view.nodes()) {
            Labels instance = Labels.of("instance", node.id());
            if (node.via() == NodeView.Via.MENTION) {
                continue; // Never polled, so its state is unknown.
            }
            if (node.silent()) {
                InfoMetrics.up(instance, false, samples);
            } else {
                InfoMetrics.add(node.info(), instance, view.nowMillis(), samples);
            }
        }
        addDeployment(samples);
        for (CertificateInfo certificate : certificates) {
            samples.gauge(
                    "vedette_console_tls_cert_expires_in_seconds",
                    "Remaining lifetime of a certificate that the console uses; 0 once it has expired.",
                    Labels.of("use", certificate.use()),
                    (double) certificate.expiresInSeconds(view.nowMillis()));
        }
        return samples.text();
    }

    private void addDeployment(Samples samples) {
        AssessmentMetrics.add(Assessment.of(view), samples);
        for (FailoverCounts.Count count : failovers) {
            String help = "Failovers since the console started, by outcome.";
            Labels master = Labels.of("master_name", count.master());
            samples.counter("vedette_failovers_total", help, master.add("outcome", "done"), (double) count.done());
            samples.counter(
                    "vedette_failovers_total", help, master.add("outcome", "aborted"), (double) count.aborted());
            samples.gauge(
                    "vedette_failover_in_progress",
                    "Whether a sentinel suspects the master, or a failover is in progress.",
                    master,
                    count.running() ? 1 : 0);
            samples.gauge(
                    "vedette_failover_last_duration_seconds",
                    "Duration of the latest failover, from the first SDOWN to the new master; 0 before the first failover.",
                    master,
                    count.lastMillis() / 1000.0);
        }
        samples.gauge(
                "vedette_bus_members_missing",
                "Hazelcast cluster members that do not report on the event bus.",
                Labels.EMPTY,
                missingOnBus);
    }
}
