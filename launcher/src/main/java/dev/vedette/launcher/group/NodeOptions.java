package dev.vedette.launcher.group;

import dev.vedette.client.Endpoint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code vedette node} that are not directives.
 *
 * @param masterPort 0 for none
 * @param downAfterMillis null to keep the sentinel's stored value
 */
public record NodeOptions(
        Peers peers,
        boolean witness,
        String masterName,
        int sentinelPort,
        int masterPort,
        long masterWaitMillis,
        @Nullable Long downAfterMillis) {

    List<Endpoint> sentinels(List<String> hosts) {
        return hosts.stream()
                .<Endpoint>map(host -> Endpoint.of(host, sentinelPort))
                .toList();
    }
}
