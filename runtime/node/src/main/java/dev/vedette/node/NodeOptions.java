package dev.vedette.node;

import dev.vedette.client.Endpoint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code vedette node} that are not directives.
 *
 * @param masterPort 0 for none
 * @param downAfterMillis null to keep the sentinel's stored value
 * @param instanceId identifies this instance of the host, or null
 */
public record NodeOptions(
        Peers peers,
        boolean witness,
        String masterName,
        int sentinelPort,
        int masterPort,
        long masterWaitMillis,
        @Nullable Long downAfterMillis,
        @Nullable String instanceId) {

    List<Endpoint> sentinels(List<String> hosts) {
        return hosts.stream()
                .<Endpoint>map(host -> Endpoint.of(host, sentinelPort))
                .toList();
    }
}
