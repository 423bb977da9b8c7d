package dev.vedette.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When and how the programs in bin/ rebuild a checkout, with a mock Maven and a mock Java. */
class RebuildIT {

    /** Writes $VERSION to a jar, and runs $FAULT before the build is complete. */
    private static final String MAVEN = """
            echo run >> maven-runs
            mkdir -p launcher/target/staged/lib
            echo "${VERSION:-new}" > launcher/target/staged/lib/launcher.jar
            eval "$FAULT"
            scripts/switch-build.sh && echo BUILD SUCCESS
            """;

    /** Runs $MEANWHILE, then prints the jars and caches beside its class path. */
    private static final String JAVA = """
            while [ "$1" != -cp ]; do shift; done
            MEANWHILE= sh -ec "$MEANWHILE"
            cat "${2%/*}"/*.jar "${2%/*}"/aot/* 2> /dev/null | sort -u
            """;

    private static final String PRELUDE = """
            unset VEDETTE_NO_BUILD
            export JAVA_HOME="$PWD/jdk" PATH="$PWD/jdk/bin:$PATH"
            dist=launcher/target/dist
            """;

    private Path checkout;

    @BeforeEach
    void createBuiltCheckout(@TempDir Path directory) throws IOException {
        checkout = Files.createDirectory(directory.resolve("a checkout"));
        Program.shell("""
                lib=launcher/target/dist/builds/first/lib
                mkdir -p .git jdk/bin scripts $lib/aot libraries/a/src/main libraries/a/src/test
                cp -R "$1" bin
                cp "$1/../scripts/switch-build.sh" scripts
                touch .git/index pom.xml libraries/a/src/main/A.java jdk/bin/javac
                echo 'JAVA_VERSION="25"' > jdk/release
                echo "$2" > jdk/bin/mvn
                echo "$3" > jdk/bin/java
                chmod +x jdk/bin/*
                echo old | tee $lib/launcher.jar $lib/removed.jar $lib/aot/server.aot
                ln -s builds/first/lib launcher/target/dist/lib
                find . -exec touch -t 202001010000 {} +
                touch -t 202001020000 launcher/target/up-to-date
                """, Checkout.file("bin"), MAVEN, JAVA).in(checkout).output();
    }

    /** Checks the lines that a successful script prints, joined by spaces, and returns its standard error. */
    private String assertPrints(String expected, String script) throws IOException {
        Program.Result result = Program.shell(PRELUDE + script).in(checkout).run();
        assertEquals(expected, result.out().strip().replace('\n', ' '), result.err());
        assertEquals(0, result.status(), result.err());
        return result.err();
    }

    @ParameterizedTest
    @CsvSource({
        "old, bin/vedette demo",
        "new, touch libraries/a/src/main/A.java; bin/vedette demo",
        "new, rm libraries/a/src/main/A.java; bin/vedette demo",
        "new, touch .git/index pom.xml; bin/vedette-server",
        "new, touch .git/index pom.xml; bin/vedette-sentinel",
        "new, touch .git/index pom.xml; mv .git other; echo gitdir: other > .git; bin/vedette-console",
        "old, touch .git/index README.md libraries/a/src/test/ATest.java; bin/vedette-server",
        "old, touch .git/index pom.xml; VEDETTE_NO_BUILD=1 bin/vedette demo"
    })
    void onlyChangedSourcesCauseARebuild(String build, String script) throws IOException {
        assertPrints(build, script);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit 1", "kill -KILL $$", "ln -s /bin/false jdk/bin/cp"})
    void thePreviousBuildStartsAfterAFailedRebuild(String fault) throws IOException {
        String errors = assertPrints("old", "touch pom.xml; FAULT='" + fault + "' bin/vedette demo");
        assertTrue(errors.contains("The build failed"), errors);
        assertTrue(errors.contains("Warning: running the previous build"), errors);
    }

    @Test
    void aFailedFirstBuildStartsNothing() throws IOException {
        assertPrints("1 new", "rm -r $dist; FAULT=exit bin/vedette-server || echo $?; bin/vedette-server");
    }

    @ParameterizedTest
    @CsvSource({
        "old, bin/vedette cli",
        "new, bin/vedette demo",
        "new, touch -t 202001030000 target/build-failed; bin/vedette cli"
    })
    void aFailedRebuildIsRepeatedOnlyByTheDemoOrForNewerSources(String build, String script) throws IOException {
        assertPrints("old " + build, "touch .git/index pom.xml; FAULT=exit bin/vedette cli; " + script);
    }

    @Test
    void concurrentStartsBuildOnce() throws IOException {
        assertPrints("new new run", "touch pom.xml; bin/vedette demo & bin/vedette demo; wait; cat maven-runs");
    }

    @Test
    void aRunningProgramAndItsChildrenKeepTheirBuild() throws IOException {
        assertPrints("old old 3", """
                MEANWHILE='for n in 1 2 3; do VERSION=$n mvn >&2; done; bin/vedette-server' "$PWD/bin/vedette" demo
                bin/vedette-server
                """);
    }

    @Test
    void onlyTheLastTwoBuildsAndThoseWithOpenFilesRemain() throws IOException {
        assertPrints("3 4 old", """
                exec 5< $dist/lib/launcher.jar
                for n in 1 2 3 4; do VERSION=$n mvn >&2; done
                sort $dist/builds/*/lib/launcher.jar
                """);
    }

    @Test
    void anUnchangedBuildKeepsItsCaches() throws IOException {
        assertPrints("old", "rm $dist/lib/removed.jar; VERSION=old mvn >&2; cat $dist/lib/aot/server.aot");
    }

    @Test
    void theRealMavenBuildHasItsOwnDirectoryAndArchivesItsJars() throws IOException {
        Path dist = Checkout.file("launcher/target/dist").toRealPath();
        assertTrue(dist.resolve("lib").toRealPath().startsWith(dist.resolve("builds")));
        // A build with -Dquick has no archive.
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(Checkout.file("launcher/target"), "*.tar.gz")) {
            for (Path archive : archives) {
                assertTrue(Program.of("tar", "-tzf", archive).output().contains("/lib/launcher.jar"));
            }
        }
    }
}
