package dev.vedette.launcher;

import dev.vedette.testkit.DeclaredApi;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class JavaApiTest {

    @Test
    void exposesOnlyTheDeclaredApiAndNoMutableField() throws IOException {
        DeclaredApi.of("dev.vedette", "verticles.txt").check();
    }
}
