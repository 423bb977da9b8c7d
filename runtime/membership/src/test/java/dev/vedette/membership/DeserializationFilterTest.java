package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.internal.partition.PartitionStateVersionMismatchException;
import com.hazelcast.transaction.TransactionException;
import java.util.HashMap;
import org.junit.jupiter.api.Test;

class DeserializationFilterTest {

    /** A member that cannot read such a reply waits for it, and the member that is joining waits with it. */
    @Test
    void allowsTheExceptionsOfMigrationsAndClusterStateChanges() {
        Config config = new Config();
        UnusedFeatures.switchOff(config);
        ClassFilter allowed = config.getSerializationConfig()
                .getJavaSerializationFilterConfig()
                .getWhitelist();
        assertTrue(allowed.isListed(PartitionStateVersionMismatchException.class.getName()));
        assertTrue(allowed.isListed(TransactionException.class.getName()));
        assertFalse(allowed.isListed(HashMap.class.getName()));
    }
}
