package dev.vedette.store.machine;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Seeds and ids differ, whatever the machine offers. */
class EntropyTest {

    @Test
    void bytesDifferAlsoWhereTheDeviceIsEmptyOrMissing() {
        for (String device : List.of("/dev/urandom", "/dev/null", "/dev/null/none")) {
            assertFalse(Arrays.equals(Entropy.bytes(20, device), Entropy.bytes(20, device)), device);
        }
    }
}
