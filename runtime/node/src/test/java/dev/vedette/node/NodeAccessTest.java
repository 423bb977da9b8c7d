package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.Certificates;
import dev.vedette.wire.tls.CertificateInfo;
import dev.vedette.wire.tls.Encryption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeAccessTest {

    @Test
    void theSentinelsEncryptionFollowsConfigSetToOtherFiles(@TempDir Path directory) throws Exception {
        Certificates old = Certificates.in(directory.resolve("old")).issue("server");
        Certificates rotated = Certificates.in(directory.resolve("new")).issue("server");
        Stream<String> tls = Stream.of("tls-port 6380", "tls-replication yes", "tls-library jdk");
        ServerConfig config = ServerConfig.of(
                directory, Stream.concat(tls, old.directives("server").stream()).toArray(String[]::new));
        Encryption shared = Objects.requireNonNull(new NodeAccess(config, List.of()).encryption());
        List<CertificateInfo> before = shared.certificates();

        List<String> pairs = rotated.directives("server").stream()
                .flatMap(line -> Stream.of(line.split(" ", 2)))
                .toList();
        assertNull(config.set(pairs, true, false));
        assertNotEquals(before, shared.certificates());
        assertEquals(Encryption.of(config.tls()).certificates(), shared.certificates());
    }
}
