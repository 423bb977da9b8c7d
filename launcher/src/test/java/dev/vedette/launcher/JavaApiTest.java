package dev.vedette.launcher;

import dev.vedette.testkit.DeclaredApi;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class JavaApiTest {

    @Test
    void theDeclaredApiIsKeptAndTheRestIsInternal() throws IOException {
        DeclaredApi api = DeclaredApi.of("dev.vedette", "released.txt", "added.txt");
        api.assertKept();
        api.assertRestIsInternal();
    }
}
