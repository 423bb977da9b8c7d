package dev.vedette.extensions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.TypeFixture;
import dev.vedette.syntax.ByteText;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** COPY is propagated as itself only for the types that Redis can copy. */
class CopyPropagationTest {

    @ParameterizedTest
    @CsvSource({
        "VADD k VALUES 1 1 e, RESTORE, ABSTTL",
        "BF.ADD k e, RESTORE, ABSTTL",
        "CF.ADD k e, RESTORE, ABSTTL",
        "CMS.INITBYDIM k 9 2, RESTORE, ABSTTL",
        "TOPK.RESERVE k 3, RESTORE, ABSTTL",
        "TDIGEST.CREATE k, RESTORE, ABSTTL",
        "FT.SUGADD k e 1, RESTORE, ABSTTL",
        "CMS.INITBYDIM k 1000000 2, COPY, REPLACE REPLACE",
        "JSON.SET k $ 1, COPY, k copy",
        "TS.ADD k 1 1, COPY, k copy",
        "ARSET k 0 e, COPY, k copy"
    })
    void propagatedForm(String creation, String command, String lastWords) {
        TypeFixture fixture = new TypeFixture();
        fixture.run(creation);
        assertEquals(
                "1",
                Objects.requireNonNull(fixture.server.client().command("COPY", "k", "copy"))
                        .text());
        String words = ByteText.of(fixture.server.takeChanges()).replaceAll("(\r\n)?([*$]\\d+\r\n)+", " ");
        assertTrue(words.startsWith(" " + command + " ") && words.endsWith(" " + lastWords + "\r\n"), words);
        fixture.server.release();
    }
}
