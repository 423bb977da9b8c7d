package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.hazelcast.config.Config;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import com.hazelcast.spi.properties.HazelcastProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("sets a system property")
class HazelcastDefaultsTest {

    @ParameterizedTest
    @CsvSource({"2, 10", "10, 10", "30, 30", "600, 60"})
    void operationTimeoutsFollowTheHeartbeatTimeout(String heartbeatSeconds, int seconds) {
        HazelcastProperties properties = defaultsWith(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS, heartbeatSeconds);

        assertEquals(seconds, properties.getSeconds(ClusterProperty.OPERATION_CALL_TIMEOUT_MILLIS));
        assertEquals(seconds, properties.getSeconds(ClusterProperty.PARTITION_MIGRATION_TIMEOUT));
        assertEquals(2 * seconds, properties.getSeconds(ClusterProperty.MASTERSHIP_CLAIM_TIMEOUT_SECONDS));
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "9, 1", "10, 2"})
    void aShortHeartbeatTimeoutGetsFrequentHeartbeats(String heartbeatSeconds, int seconds) {
        HazelcastProperties properties = defaultsWith(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS, heartbeatSeconds);
        assertEquals(seconds, properties.getSeconds(ClusterProperty.HEARTBEAT_INTERVAL_SECONDS));
    }

    @Test
    void aConfiguredTimeoutIsKept() {
        HazelcastProperties properties = defaultsWith(ClusterProperty.OPERATION_CALL_TIMEOUT_MILLIS, "90000");

        assertEquals(90, properties.getSeconds(ClusterProperty.OPERATION_CALL_TIMEOUT_MILLIS));
    }

    @Test
    void aTimeoutInASystemPropertyIsKept() {
        HazelcastProperty timeout = ClusterProperty.PARTITION_MIGRATION_TIMEOUT;
        System.setProperty(timeout.getName(), "90");
        try {
            assertEquals(
                    90,
                    defaultsWith(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS, "10").getSeconds(timeout));
        } finally {
            System.clearProperty(timeout.getName());
        }
    }

    @Test
    void anInvalidHeartbeatTimeoutIsNamed() {
        Exception error = assertThrows(
                IllegalArgumentException.class, () -> defaultsWith(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS, "10s"));

        assertEquals(
                "the property hazelcast.max.no.heartbeat.seconds must be an integer, but is '10s'", error.getMessage());
    }

    private static HazelcastProperties defaultsWith(HazelcastProperty property, String value) {
        Config config = new Config().setProperty(property.getName(), value);
        HazelcastDefaults.apply(config);
        return new HazelcastProperties(config);
    }
}
