package dev.vedette.launcher.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.config.Config;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import com.hazelcast.spi.properties.HazelcastProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterDefaultsTest {

    @ParameterizedTest
    @CsvSource({"2, 10", "10, 10", "30, 30", "600, 60"})
    void operationTimeoutsFollowTheHeartbeatTimeout(String heartbeatSeconds, int seconds) {
        HazelcastProperties properties = defaultsWith(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS, heartbeatSeconds);

        assertEquals(seconds, properties.getSeconds(ClusterProperty.OPERATION_CALL_TIMEOUT_MILLIS));
        assertEquals(seconds, properties.getSeconds(ClusterProperty.PARTITION_MIGRATION_TIMEOUT));
        assertEquals(2 * seconds, properties.getSeconds(ClusterProperty.MASTERSHIP_CLAIM_TIMEOUT_SECONDS));
    }

    @Test
    void aConfiguredTimeoutIsKept() {
        HazelcastProperties properties = defaultsWith(ClusterProperty.OPERATION_CALL_TIMEOUT_MILLIS, "90000");

        assertEquals(90, properties.getSeconds(ClusterProperty.OPERATION_CALL_TIMEOUT_MILLIS));
    }

    private static HazelcastProperties defaultsWith(HazelcastProperty property, String value) {
        Config config = new Config().setProperty(property.getName(), value);
        ClusterDefaults.apply(config);
        return new HazelcastProperties(config);
    }
}
