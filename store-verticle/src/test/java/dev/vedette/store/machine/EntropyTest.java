package dev.vedette.store.machine;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Seeds and ids differ, whatever the machine offers. */
class EntropyTest {

    @Test
    void bytesDifferAlsoWhereTheDeviceIsEmptyOrMissing() throws IOException {
        for (String name : List.of("/dev/urandom", "/dev/null", "/dev/null/none")) {
            try (InputStream device = Entropy.open(name)) {
                assertFalse(Arrays.equals(Entropy.bytes(20, device), Entropy.bytes(20, device)), name);
            }
        }
    }
}
