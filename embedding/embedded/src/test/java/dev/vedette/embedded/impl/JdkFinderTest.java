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
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        properties.setProperty("user.home", root.resolve("user").toString());
        properties.setProperty("java.home", root.resolve("own/17").toString());
        properties.setProperty("java.version", "17.0.1");
        return new JdkFinder(properties, environment, root);
    }

    @Test
    void skipsOlderJdksAndKnowsTheLayoutOfMacOs() throws IOException {
        jdk("usr/lib/jvm/a", "1.8.0_402");
        jdk("usr/lib/jvm/b", "21.0.2");
        Path java = jdk("usr/lib/jvm/c/Contents/Home", "26-ea");
        assertEquals(java, finder(Map.of("JAVA_HOME", root + "/usr/lib/jvm/b")).find(null));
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
        jdk("usr/lib/jvm/new", "25");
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "opt/homebrew/opt/openjdk/libexec/openjdk.jdk/Contents/Home",
                "opt/homebrew/Cellar/openjdk/25.0.1/libexec/openjdk.jdk/Contents/Home",
                "usr/local/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home",
                "home/linuxbrew/.linuxbrew/opt/openjdk/libexec",
                "brew/opt/openjdk/libexec",
                "user/.gradle/jdks/eclipse_adoptium-25-amd64-linux.2",
                "user/.gradle/jdks/eclipse_adoptium-25-amd64-linux/jdk-25+36",
                "user/.gradle/jdks/eclipse_adoptium-25-aarch64-os_x.2/jdk-25+36/Contents/Home",
                "gradle/jdks/azul-25/zulu25",
                "user/.sdkman/candidates/java/25-tem"
            })
    void findsInstallationsOnUnix(String home) throws IOException {
        Path java = jdk(home, "25");
        assertEquals(
                java,
                finder(Map.of("GRADLE_USER_HOME", root + "/gradle", "HOMEBREW_PREFIX", root + "/brew"))
                        .find(null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "C:/Program Files/Eclipse Adoptium/jdk-25-hotspot",
                "C:/Program Files/Amazon Corretto/jdk25",
                "C:/Programme/Microsoft/jdk-25",
                "C:/Users/A B/AppData/Local/Programs/Eclipse Adoptium/jdk-25",
                "C:/Users/A B/scoop/apps/temurin25-jdk/current",
                "C:/Users/A B/.jdks/openjdk-25",
                "C:/on path"
            })
    void findsInstallationsOnWindows(String home) throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
            Path java = Files.createFile(
                    Files.createDirectories(windows.getPath(home, "bin")).resolve("java.exe"));
            Files.writeString(windows.getPath(home, "release"), "A=\"b\"\r\nJAVA_VERSION=\"25\"\r\n");
            properties.setProperty("user.home", "C:\\Users\\A B");
            Map<String, String> environment = Map.of(
                    "Path",
                    "C:\\in?valid;;\"C:\\on path\\bin\"",
                    "ProgramFiles",
                    "C:\\Programme",
                    "LOCALAPPDATA",
                    "C:\\Users\\A B\\AppData\\Local");
            assertEquals(java, new JdkFinder(properties, environment, windows.getPath("C:\\")).find(null));
        }
    }

    @Test
    void queriesJavaHomeOnMacOsAndChecksItsResult() throws IOException {
        Path java = jdk("else where", "25");
        Path tool = Files.createDirectories(root.resolve("usr/libexec")).resolve("java_home");
        Files.writeString(tool, "#!/bin/sh\n[ \"$*\" = '-v 25+' ] && echo '" + root + "/else where'\n");
        assertTrue(tool.toFile().setExecutable(true));
        assertEquals(java, finder(Map.of()).find(null));

        Files.writeString(root.resolve("else where/release"), "JAVA_VERSION=\"21\"");
        assertThrows(VedetteException.class, () -> finder(Map.of()).find(null));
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
