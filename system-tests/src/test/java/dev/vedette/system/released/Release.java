package dev.vedette.system.released;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Path;

/** The archives of released versions. */
final class Release {

    private Release() {}

    /** Unpacks the files that this commit wrote into an existing directory. */
    static void unpack(String commit, Path directory) throws IOException {
        Path archive = Checkout.file("system-tests/src/test/resources/released/" + commit + ".tar.gz");
        Program.of("tar", "-xzf", archive, "-C", directory).output();
    }
}
