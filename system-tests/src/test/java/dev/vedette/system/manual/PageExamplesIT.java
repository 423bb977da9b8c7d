package dev.vedette.system.manual;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@code console} blocks of the pages that need only one {@link Host}, in the notation of {@link ManualCommandsIT}. */
@LongRound("FirstDeploymentIT, ManualCommandsIT")
@Needs({Need.NAMESPACES, Need.BASH, Need.REDIS})
class PageExamplesIT {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "getting-started/search",
                "operating/data-safety",
                "operating/monitoring",
                "operating/replication",
                "operating/running",
                "operating/security",
                "operating/sentinel"
            })
    void everyCommandPrintsItsOutput(String page, @TempDir Path directory) throws IOException {
        List<Example> examples = Example.parse(
                Page.read(Page.ROOT.resolve("docs/" + page + ".md")).console());
        assertFalse(examples.isEmpty(), page + " has no console blocks");
        try (Host host = new Host(directory)) {
            host.logIn();
            for (Example example : examples) {
                host.play(example);
            }
        }
    }
}
