package dev.vedette.commands;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.wire.resp.RespEncoder;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

class ArgsTest {

    /** Lays the arguments out in one buffer, as the request parser does. None is at offset 0. */
    private static Args slices(byte[] buffer, List<byte[]> arguments) {
        Args args = new Args();
        int offset = 1;
        for (byte[] argument : arguments) {
            System.arraycopy(argument, 0, buffer, offset, argument.length);
            args.add(buffer, offset, argument.length);
            offset += argument.length + 1;
        }
        return args;
    }

    private static Args slice(String argument) {
        return slices(new byte[64], List.of(argument.getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Property(seed = "1", tries = 200)
    void aCopySurvivesTheReuseOfTheBuffer(@ForAll @Size(max = 80) List<byte @Size(max = 120) []> arguments) {
        byte[] buffer =
                new byte[arguments.stream().mapToInt(each -> each.length + 1).sum() + 1];
        Args args = slices(buffer, arguments);
        Args copy = args.copy();
        Arrays.fill(buffer, (byte) '?');
        args.clear();

        byte[][] expected = arguments.toArray(byte[][]::new);
        assertArrayEquals(expected, copy.toArrays());
        assertEquals(RespEncoder.commandBytes(expected).length, copy.encodedLength());
    }

    @Property(seed = "1")
    void onlyCanonicalDecimalsAreIntegers(
            @ForAll @Chars({'0', '1', '9', '-', '+', ' '}) @StringLength(max = 5) String text) {
        assertEquals(text.matches("0|-?[1-9][0-9]*"), slice(text).isInteger(0));
    }

    @Property(seed = "1")
    void everyLongIsParsed(@ForAll long number) {
        Args args = slice(Long.toString(number));
        assertTrue(args.isInteger(0));
        assertEquals(number, args.integer(0));
    }

    @Example
    void numbersBeyond64BitsAreNotIntegers() {
        BigInteger limit = BigInteger.TWO.pow(63);
        assertFalse(slice(limit.toString()).isInteger(0));
        assertFalse(slice(limit.negate().subtract(BigInteger.ONE).toString()).isInteger(0));
    }

    @Example
    void optionsIgnoreOnlyAsciiCase() {
        assertTrue(slice("WithScores").is(0, "withscores"));
        assertFalse(slice("withscore").is(0, "withscores"));
        assertFalse(slice("[").is(0, "{"));
        assertFalse(slice("\u00c9").is(0, "\u00e9"));
    }
}
