package dev.vedette.bench;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.vedette.testkit.ClientSockets;
import org.junit.jupiter.api.Test;

class BenchSocketsTest {

    @Test
    void onlyTheListedClassesOpenClientSockets() {
        ClientSockets.check(new ClassFileImporter().importPackages("dev.vedette.bench"));
    }
}
