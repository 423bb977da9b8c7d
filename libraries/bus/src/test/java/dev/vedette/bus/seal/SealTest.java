package dev.vedette.bus.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class SealTest {

    private static final String OLD = "an old secret of forty characters ......";
    private static final String NEW = "a new secret of forty characters .......";
    private static final String PURPOSE = "vote";
    private static final String PLACE = "ballots";

    private static final Seal SENDER = seal(OLD);
    private static final Seal READER = seal(OLD);

    private static Seal seal(String... secrets) {
        return new Seal(MemberSecret.of(List.of(secrets)), "10.0.0.1:5701");
    }

    private static RejectionReason refusal(Opened opened) {
        return assertInstanceOf(Opened.Refused.class, opened).why();
    }

    @Property(tries = 200)
    void whatIsSealedOpensAtItsPlaceAndNowhereElse(
            @ForAll byte[] content, @ForAll String purpose, @ForAll String place) {
        Seal.Sealed sealed = SENDER.seal(purpose, place, Buffer.buffer(content));
        assertEquals(
                new Opened.Content(SENDER.self(), sealed.number(), "10.0.0.1:5701", Buffer.buffer(content)),
                READER.open(purpose, place, sealed.bytes()));
        assertEquals(RejectionReason.ALTERED, refusal(READER.open(purpose + "x", place, sealed.bytes())));
        assertEquals(RejectionReason.ALTERED, refusal(READER.open(purpose, place + "x", sealed.bytes())));
        assertEquals(RejectionReason.ALTERED, refusal(READER.open("x" + purpose, place, sealed.bytes())));
    }

    @Property(tries = 500)
    void noBitCanBeChanged(@ForAll @Size(max = 40) byte[] content, @ForAll @IntRange(min = 0) int bit) {
        byte[] bytes =
                SENDER.seal(PURPOSE, PLACE, Buffer.buffer(content)).bytes().getBytes();
        int changed = bit % (bytes.length * Byte.SIZE);
        bytes[changed / Byte.SIZE] ^= (byte) (1 << changed % Byte.SIZE);
        assertInstanceOf(Opened.Refused.class, READER.open(PURPOSE, PLACE, Buffer.buffer(bytes)));
    }

    @Property(tries = 200)
    void nothingCanBeCutOffOrAdded(
            @ForAll @Size(max = 40) byte[] content, @ForAll @Size(min = 1, max = 9) byte[] more) {
        Buffer sealed = SENDER.seal(PURPOSE, PLACE, Buffer.buffer(content)).bytes();
        for (int length = 0; length < sealed.length(); length++) {
            assertInstanceOf(Opened.Refused.class, READER.open(PURPOSE, PLACE, sealed.getBuffer(0, length)));
        }
        assertEquals(
                RejectionReason.ALTERED,
                refusal(READER.open(PURPOSE, PLACE, sealed.copy().appendBytes(more))));
    }

    @Property(tries = 200)
    void bytesOfAnybodyAreRefused(@ForAll byte[] bytes) {
        assertEquals(RejectionReason.UNSEALED, refusal(READER.open(PURPOSE, PLACE, Buffer.buffer(bytes))));
    }

    @Test
    void theContentCannotBeReadAndNeverLooksTheSame() {
        Buffer content = Buffer.buffer("requirepass");
        Buffer first = SENDER.seal(PURPOSE, PLACE, content).bytes();
        Buffer second = SENDER.seal(PURPOSE, PLACE, content).bytes();
        assertFalse(first.toString(StandardCharsets.ISO_8859_1).contains("requirepass"));
        int tail = first.length() - content.length();
        assertNotEquals(first.getBuffer(tail, first.length()), second.getBuffer(tail, second.length()));
    }

    @Test
    void aSecretChangesWhileAllGoOn() {
        Seal before = seal(OLD);
        Seal knowsBoth = seal(OLD, NEW);
        Seal usesNew = seal(NEW, OLD);
        Seal after = seal(NEW);
        for (List<Seal> atOnce : List.of(
                List.of(before, knowsBoth), List.of(knowsBoth, usesNew), List.of(usesNew, after), List.of(after))) {
            for (Seal from : atOnce) {
                for (Seal to : atOnce) {
                    Buffer sealed =
                            from.seal(PURPOSE, PLACE, Buffer.buffer("x")).bytes();
                    assertInstanceOf(Opened.Content.class, to.open(PURPOSE, PLACE, sealed));
                }
            }
        }
        Opened refused = after.open(
                PURPOSE, PLACE, before.seal(PURPOSE, PLACE, Buffer.buffer("x")).bytes());
        assertEquals(new Opened.Refused(RejectionReason.OTHER_SECRET, "10.0.0.1:5701"), refused);
    }

    @Test
    void aNameCannotForgeLogLines() {
        Buffer sealed = new Seal(MemberSecret.of(List.of(NEW)), "a\nb")
                .seal(PURPOSE, PLACE, Buffer.buffer())
                .bytes();
        assertEquals("a?b", Seal.from(sealed));
        assertEquals("x??y", Seal.from(Buffer.buffer("x\r\ny")));
    }
}
