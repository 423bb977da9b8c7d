package dev.vedette.embedded.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dev.vedette.embedded.VedetteException;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdkFinderTest {

    @TempDir
    Path root;

    private final Properties properties = new Properties();

    private Path jdk(String home, String version) throws IOException {
        Path java = Files.createDirectories(root.resolve(home).resolve("bin")).resolve("java");
        assertTrue(Files.createFile(java).toFile().setExecutable(true));
        Files.writeString(root.resolve(home).resolve("release"), "A=\"b\"\nJAVA_VERSION=\"" + version + "\"\n");
        return java;
    }

    private JdkFinder finder(Map<String, String> environment) {
        properties.setProperty("java.home", root.resolve("own").toString());
        properties.setProperty("java.version", "17.0.1");
        return new JdkFinder(properties, environment, root.getFileSystem());
    }

    @Test
    void prefersTheOptionThenThePropertyThenTheVariableThenJavaHome() throws IOException {
        Path option = jdk("option", "25");
        Path property = jdk("property", "25.0.1");
        Path variable = jdk("variable", "26-ea");
        Path home = jdk("home", "25");
        jdk("path", "25");
        Map<String, String> environment =
                new HashMap<>(Map.of("JAVA_HOME", root + "/home", "PATH", root + "/path/bin"));
        assertEquals(home, finder(environment).find(null));
        environment.put("VEDETTE_JAVA_HOME", root + "/variable");
        assertEquals(variable, finder(environment).find(null));
        properties.setProperty("vedette.java.home", root + "/property");
        assertEquals(property, finder(environment).find(null));
        assertEquals(option, finder(environment).find(root.resolve("option")));
    }

    @Test
    void skipsOlderJdksAndFollowsALinkOnThePath() throws IOException {
        jdk("a", "1.8.0_402");
        jdk("b", "21.0.2");
        Path link = Files.createDirectories(root.resolve("usr/bin")).resolve("java");
        Files.createSymbolicLink(link, jdk("c", "25"));
        String path = root + "/none::" + root + "/a/bin:" + root + "/usr/bin";
        assertEquals(
                link, finder(Map.of("JAVA_HOME", root + "/b", "PATH", path)).find(null));
    }

    @Test
    void usesThisJvmsJdkIfItIsSuitable() throws IOException {
        Path java = jdk("own", "25");
        assertEquals(java, finder(Map.of()).find(null));
    }

    @Test
    void refusesANamedJdkThatIsTooOld() throws IOException {
        jdk("new", "25");
        jdk("old", "21");
        JdkFinder finder = finder(Map.of("VEDETTE_JAVA_HOME", root + "/old", "JAVA_HOME", root + "/new"));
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
        assertTrue(message.contains("JAVA_HOME nor PATH") && message.contains("Set VEDETTE_JAVA_HOME"), message);
    }

    @Test
    void readsThePathOfWindows() throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
            Path java = Files.createFile(
                    Files.createDirectories(windows.getPath("C:/on path/bin")).resolve("java.exe"));
            Files.writeString(windows.getPath("C:/on path/release"), "A=\"b\"\r\nJAVA_VERSION=\"25\"\r\n");
            Map<String, String> environment = Map.of("Path", "C:\\in?valid;;\"C:\\on path\\bin\"");
            assertEquals(java, new JdkFinder(properties, environment, windows).find(null));
        }
    }

    @ParameterizedTest
    @CsvSource({"org.gradle.test.worker, true, false", "surefire.test.class.path, false, true", "other, true, true"})
    void theAdviceFitsTheBuildTool(String property, boolean gradle, boolean maven) {
        properties.setProperty(property, "1");
        String message = String.valueOf(
                assertThrows(VedetteException.class, () -> finder(Map.of()).find(null))
                        .getMessage());
        assertEquals(gradle, message.contains("JavaLanguageVersion.of(25)"), message);
        assertEquals(maven, message.contains("mvn test -Dvedette.java.home="), message);
    }
}
