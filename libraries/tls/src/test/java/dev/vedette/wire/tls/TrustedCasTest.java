package dev.vedette.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustedCasTest {

    @TempDir
    Path directory;

    private final List<String> warnings = new ArrayList<>();

    private List<Certificate> trusted(List<Path> files, Map<String, String> environment) throws IOException {
        return List.of(((X509TrustManager)
                        TrustedCas.load(files, environment, warnings::add).getTrustManagers()[0])
                .getAcceptedIssuers());
    }

    @Test
    void eachSourceAddsToTheDefaults() throws Exception {
        Path ca = Certificates.in(directory).authority();
        Files.writeString(ca, "# A comment, as in Red Hat's bundle\n" + Files.readString(ca) + "\n\n# The end\n");
        Map<String, String> hashed = Map.of("SSL_CERT_DIR", ":" + directory);
        List<Certificate> expected = new ArrayList<>(trusted(List.of(), Map.of()));
        assertFalse(trusted(List.of(), hashed).containsAll(TrustedCas.read(ca)));
        expected.addAll(TrustedCas.read(ca));
        Files.createSymbolicLink(directory.resolve("0123abcd.0"), ca);
        assertTrue(trusted(List.of(ca), Map.of()).containsAll(expected));
        assertTrue(trusted(List.of(), Map.of("SSL_CERT_FILE", ca.toString())).containsAll(expected));
        assertTrue(trusted(List.of(), hashed).containsAll(expected));
        assertEquals(List.of(), warnings);
    }

    @Test
    void aBadFileIsAnErrorIfConfiguredAndAWarningIfInherited() throws Exception {
        for (Path bad : List.of(
                directory.resolve("missing"),
                Files.writeString(directory.resolve("empty"), ""),
                Files.writeString(directory.resolve("text"), "no certificate"))) {
            String message = String.valueOf(assertThrows(IOException.class, () -> trusted(List.of(bad), Map.of()))
                    .getMessage());
            assertTrue(message.contains(bad.toString()), message);
            trusted(List.of(), Map.of("SSL_CERT_FILE", bad.toString()));
            assertEquals(message, warnings.removeLast());
        }
    }
}
