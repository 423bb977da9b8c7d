import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.junit5.VedetteTest;
import dev.vedette.junit5.VedetteUri;
import java.net.URI;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@VedetteTest(shared = true)
class VersionTest {
    @VedetteUri
    URI uri;

    @Test
    void runsOnTheDeclaredVersion() {
        assertEquals(
                System.getProperty("junit.version"), Test.class.getPackage().getImplementationVersion());
    }

    @Nested
    class Injection {
        @Test
        void fillsFieldsAndParameters(VedetteDeployment redis) {
            assertTrue(redis.master().isRunning());
            assertEquals(redis.uri(), uri);
        }
    }
}
