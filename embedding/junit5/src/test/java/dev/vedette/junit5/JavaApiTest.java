package dev.vedette.junit5;

import dev.vedette.testkit.DeclaredApi;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class JavaApiTest {

    @Test
    void exposesOnlyTheDeclaredApiAndNoMutableField() throws IOException {
        DeclaredApi.of("dev.vedette.junit5", "junit5.txt").check();
    }
}
