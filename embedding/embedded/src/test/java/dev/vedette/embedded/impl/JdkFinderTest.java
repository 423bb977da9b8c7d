package dev.vedette.embedded.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.VedetteException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkFinderTest {

    @TempDir
    Path root;

    private Path jdk(String home, String version) throws IOException {
        Path java = Files.createDirectories(root.resolve(home).resolve("bin")).resolve("java");
        assertTrue(Files.createFile(java).toFile().setExecutable(true));
        Files.writeString(root.resolve(home).resolve("release"), "A=\"b\"\nJAVA_VERSION=\"" + version + "\"\n");
        return java;
    }

    private JdkFinder finder(Map<String, String> environment) {
        Properties properties = new Properties();
        properties.setProperty("user.home", root.resolve("user").toString());
        properties.setProperty("java.home", root.resolve("own/17").toString());
        properties.setProperty("java.version", "17.0.1");
        return new JdkFinder(
                properties, environment, List.of(root.resolve("jvm").toString()));
    }

    @Test
    void skipsOlderJdksAndKnowsTheLayoutOfMacOs() throws IOException {
        jdk("jvm/a", "1.8.0_402");
        jdk("jvm/b", "21.0.2");
        Path java = jdk("jvm/c/Contents/Home", "26-ea");
        assertEquals(java, finder(Map.of("JAVA_HOME", root + "/jvm/b")).find(null));
    }

    @Test
    void readsCiVariablesAndMavenToolchains() throws IOException {
        Path ci = jdk("ci", "25");
        Path toolchain = jdk("tools", "25.0.1");
        Files.writeString(
                Files.createDirectories(root.resolve("user/.m2")).resolve("toolchains.xml"),
                "<jdkHome>\n " + root + "/tools </jdkHome>");
        assertEquals(ci, finder(Map.of("JAVA_HOME_25_X64", root + "/ci")).find(null));
        assertEquals(toolchain, finder(Map.of()).find(null));
    }

    @Test
    void refusesANamedJdkThatIsTooOld() throws IOException {
        jdk("jvm/new", "25");
        jdk("old", "21");
        JdkFinder finder = finder(Map.of("VEDETTE_JAVA_HOME", root + "/old"));
        String message = String.valueOf(
                assertThrows(VedetteException.class, () -> finder.find(null)).getMessage());
        assertTrue(message.contains("VEDETTE_JAVA_HOME is " + root + "/old"), message);
    }

    @Test
    void explainsHowToGetAJdk() {
        String message = String.valueOf(
                assertThrows(VedetteException.class, () -> finder(Map.of()).find(null))
                        .getMessage());
        assertTrue(message.contains("Java 17.0.1") && message.contains("https://adoptium.net"), message);
    }
}
