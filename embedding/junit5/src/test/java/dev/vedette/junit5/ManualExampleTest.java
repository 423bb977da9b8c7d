package dev.vedette.junit5;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Keeps the examples in the manual and the README equal to the project that {@link ExamplesIT} builds. */
class ManualExampleTest {

    private static final Path ROOT = Path.of("../..");
    private static final String POM = "examples/junit/jedis/pom.xml";
    private static final String GRADLE = "examples/junit/jedis/build.gradle.kts";
    private static final String TEST = "examples/junit/jedis/src/test/java/CheckoutTest.java";

    private static String read(String file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }

    @Test
    void theManualShowsTheWholeProject() throws IOException {
        String manual = read("docs/getting-started/embedding.md");
        assertTrue(manual.contains("```xml\n" + read(POM) + "```"), "The manual must contain " + POM);
        assertTrue(manual.contains("```kotlin\n" + read(GRADLE) + "```"), "The manual must contain " + GRADLE);
        assertTrue(manual.contains("```java\n" + read(TEST) + "```"), "The manual must contain " + TEST);
    }

    @Test
    void theReadmeShowsTheTestClass() throws IOException {
        String test = read(TEST);
        String withoutImports = test.substring(test.indexOf("@VedetteTest"));
        assertTrue(read("README.md").contains("```java\n" + withoutImports + "```"), "The README must contain " + TEST);
    }
}
