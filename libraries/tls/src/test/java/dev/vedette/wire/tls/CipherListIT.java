package dev.vedette.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.OpenSslTool;
import dev.vedette.testkit.Round;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cipher lists select the same ciphers, in the same order, as in {@code openssl ciphers}. */
class CipherListIT {

    private static final List<String> KEYWORDS =
            List.of(("ALL HIGH MEDIUM LOW aNULL eNULL MD5 RC4 3DES PSK DH kRSA RSA aRSA"
                            + " kECDHE kEECDH ECDHE EECDH ECDH aECDSA ECDSA AES AES128 AES256 AESGCM CHACHA20 CBC SHA SHA1 SHA256"
                            + " SHA384 TLSv1.2 TLSv1 TLSv1.0 SSLv3 FIPS COMPLEMENTOFDEFAULT unknown")
                    .split(" "));

    @Test
    void randomAndCommonLists(@TempDir Path directory) throws Exception {
        long seed = Round.seed();
        Random random = new Random(seed);
        List<String> lists = new ArrayList<>(List.of(
                "DEFAULT",
                "DEFAULT:!MEDIUM",
                "DEFAULT:-AES128-SHA256",
                "DEFAULT@SECLEVEL=2",
                "HIGH:!aNULL:!MD5:!RSA:@STRENGTH",
                "EECDH+AESGCM,EDH+AESGCM AES256+EECDH"));
        lists.addAll(KEYWORDS);
        while (lists.size() < 300) {
            StringBuilder list = new StringBuilder(random.nextInt(4) == 0 ? "DEFAULT" : selector(random));
            for (int rules = random.nextInt(6); rules > 0; rules--) {
                String operator = List.of("", "", "", "!", "-", "+").get(random.nextInt(6));
                list.append(':').append(random.nextInt(12) == 0 ? "@STRENGTH" : operator + selector(random));
            }
            lists.add(list.toString());
        }
        Files.write(directory.resolve("lists"), lists);
        List<String> expected = new OpenSslTool(directory)
                .run("while read -r list; do echo \"$(openssl ciphers \"$list\" 2> /dev/null)\"; done < lists")
                .lines()
                .toList();
        List<String> supported = Cipher.ALL.stream().map(Cipher::openSslName).toList();
        for (int i = 0; i < lists.size(); i++) {
            assertEquals(
                    Arrays.stream(expected.get(i).split(":"))
                            .filter(supported::contains)
                            .toList(),
                    ours(lists.get(i)),
                    "seed " + seed + ": " + lists.get(i));
        }
    }

    @Test
    void ianaNamesAreOpenSsls(@TempDir Path directory) throws Exception {
        String table =
                new OpenSslTool(directory).run("openssl ciphers -stdname ALL").replaceAll(" +", " ");
        for (Cipher cipher : Cipher.ALL) {
            assertTrue(table.contains(cipher.ianaName() + " - " + cipher.openSslName() + " "), cipher::toString);
            assertEquals(List.of(cipher), CipherList.parse(cipher.ianaName()).enabled());
        }
    }

    private static String selector(Random random) {
        String keyword = KEYWORDS.get(random.nextInt(KEYWORDS.size()));
        return switch (random.nextInt(5)) {
            case 0 -> Cipher.ALL.get(random.nextInt(Cipher.ALL.size())).openSslName();
            case 1 -> List.of("EECDH", "RSA", "ECDSA", "AES").get(random.nextInt(4)) + "+" + keyword;
            default -> keyword;
        };
    }

    private static List<String> ours(String list) {
        try {
            return CipherList.parse(list).enabled().stream()
                    .map(Cipher::openSslName)
                    .toList();
        } catch (TlsException none) {
            return List.of();
        }
    }
}
