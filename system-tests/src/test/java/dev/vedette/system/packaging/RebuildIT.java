package dev.vedette.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the programs in bin/ rebuild a checkout. Its Maven writes "new" to a jar, and its Java prints all jars and caches. */
class RebuildIT {

    @TempDir
    Path checkout;

    @BeforeEach
    void createBuiltCheckout() throws IOException {
        Program.shell("""
                lib=launcher/target/dist/lib
                cp -R "$1" bin
                mkdir -p .git jdk/bin $lib/aot libraries/a/src/main libraries/a/src/test
                touch .git/index pom.xml libraries/a/src/main/A.java
                echo 'JAVA_VERSION="25"' > jdk/release
                echo "cat $lib/*.jar $lib/aot/* 2> /dev/null | sort -u" > jdk/bin/java
                echo "echo new > $lib/launcher.jar; echo BUILD SUCCESS" | tee jdk/bin/mvn jdk/bin/javac
                chmod +x jdk/bin/*
                echo old | tee $lib/launcher.jar $lib/removed.jar $lib/aot/server.aot
                find . -exec touch -t 202001010000 {} +
                touch -t 202001020000 launcher/target/up-to-date
                """, Checkout.file("bin")).in(checkout).output();
    }

    private Program.Result run(String script) throws IOException {
        return Program.shell("unset VEDETTE_NO_BUILD; export JAVA_HOME=$PWD/jdk; PATH=$JAVA_HOME/bin:$PATH; " + script)
                .in(checkout)
                .run();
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
        Program.Result result = run(script);
        assertEquals(build + "\n", result.out(), result.err());
    }

    @Test
    void aFailedRebuildDoesNotFallBackToTheOldBuild() throws IOException {
        Program.Result result = run("echo false > jdk/bin/mvn; touch pom.xml; bin/vedette demo || bin/vedette demo");
        assertEquals(1, result.status());
        assertEquals("", result.out());
        assertTrue(result.err().contains("The build failed"), result.err());
    }
}
