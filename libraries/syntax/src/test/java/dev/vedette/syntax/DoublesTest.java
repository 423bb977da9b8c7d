package dev.vedette.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class DoublesTest {

    private static double parse(String text) {
        byte[] padded = ("7" + text + "7").getBytes(StandardCharsets.ISO_8859_1);
        return Doubles.parse(padded, 1, padded.length - 2);
    }

    private static double bound(String text) {
        byte[] padded = ("7" + text + "7").getBytes(StandardCharsets.ISO_8859_1);
        return Doubles.parseBound(padded, 1, padded.length - 2);
    }

    @Property
    void readsWhatJavaReadsAndWhatItWrote(@ForAll double value) {
        if (!Double.isNaN(value)) {
            assertEquals(value, parse(Doubles.text(value)));
        }
    }

    private static boolean isPortable(String text) {
        byte[] padded = ("7" + text + "7").getBytes(StandardCharsets.ISO_8859_1);
        return Doubles.isPortable(padded, 1, padded.length - 2, bound(text));
    }

    @Property
    void usualNotationsOfNormalNumbersArePortable(@ForAll long bits) {
        double value = Double.longBitsToDouble(bits);
        if (Math.abs(value) > Double.MIN_NORMAL && Double.isFinite(value)) {
            assertTrue(isPortable(Doubles.text(value)) && isPortable(Double.toString(value)));
            assertFalse(isPortable(Double.toHexString(value)));
        }
    }

    /** Each of the spellings that are not portable is rejected somewhere by Redis 7.0, Redis 8.8 or Valkey 9.1. */
    @Test
    void spellingsThatServersDisagreeOnAreNotPortable() {
        for (String text : new String[] {"", " 1", "\t1", "0x10", "0x1e2", "1e999", "-1e999", "1e-999", "5e-324"}) {
            assertFalse(isPortable(text), text);
        }
        for (String text : new String[] {"0", "-0.0", "1.", ".5", "007", "inf", "+inf", "-inf"}) {
            assertTrue(isPortable(text), text);
        }
    }

    @Property
    void shortDecimalsAreRoundedOnce(@ForAll @IntRange(min = 0) int digits, @ForAll @IntRange(max = 9) int places) {
        String padded = String.format("%010d", digits);
        String text = padded.substring(0, 10 - places) + "." + padded.substring(10 - places);
        assertEquals(Double.parseDouble(text), parse(text));
        assertEquals(Double.parseDouble("-" + text), parse("-" + text));
    }

    /** Recorded from Redis 8.8 and Valkey 9.1. */
    @Test
    void formatsLikeTheNewerServers() {
        String recorded = "0.1 100000000000000000 4611686018427387904 4611686018427389000 5e+18 1234567890123456800000"
                + " 123456789012345690000000 1.2345678901234568e+24 0.000001 1e-7 1.5e-6 0.000015 1.2345678e-4 0.0012345678"
                + " 1234.5678901 12345.678901 1.23456789012e+4 1798283005.123456 -1.25e-10 1.7976931348623157e+308";
        for (String text : recorded.split(" ")) {
            assertEquals(text, Doubles.text(parse(text)));
        }
    }

    @Test
    void takesWhatStrtodTakes() {
        assertEquals(16, parse("0x10"));
        assertEquals(3, parse("0x1.8p1"));
        assertEquals(0.5, parse("0x.8"));
        assertEquals(5, parse("+5"));
        assertEquals(1, parse("1."));
        assertEquals(0.5, parse(".5"));
        assertEquals(12, parse("00012"));
        assertEquals(0, parse("0e-500"));
        assertEquals(Double.MIN_VALUE, parse("5e-324"));
        assertEquals(1 / -0.0, 1 / parse("-0"));
        assertEquals(Double.POSITIVE_INFINITY, parse("INF"));
        assertEquals(Double.POSITIVE_INFINITY, parse("+inf"));
        assertEquals(Double.NEGATIVE_INFINITY, parse("-infinity"));
        assertEquals(Double.parseDouble("123456789012345678"), parse("123456789012345678"));
        assertEquals(Double.parseDouble("0.1234567890123456789"), parse("0.1234567890123456789"));
    }

    @Test
    void refusesWhatRedisRefuses() {
        for (String text : new String[] {
            "",
            " 1",
            "1 ",
            "+",
            "-",
            ".",
            "-.",
            "1e",
            "0x",
            "1.2.3",
            "1e5f",
            "1d",
            "1_0",
            "+-5",
            "nan",
            "infinit",
            "x",
            "1e400",
            "-1e400",
            "1e-400",
            "0x1p-1080",
            "0x1p1024"
        }) {
            assertTrue(Double.isNaN(parse(text)), text);
        }
    }

    @Test
    void boundsMayOverflowAndBeginWithSpaces() {
        assertEquals(Double.POSITIVE_INFINITY, bound("1e400"));
        assertEquals(0, bound("1e-400"));
        assertEquals(0, bound(""));
        assertEquals(5, bound(" 5"));
        assertEquals(5, bound("\t+5"));
        assertTrue(Double.isNaN(bound("5 ")));
        assertTrue(Double.isNaN(bound(" ")));
        assertTrue(Double.isNaN(bound("nan")));
        assertTrue(Double.isNaN(bound("(5")));
    }
}
