package dev.vedette.search.expression;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpressionTest {

    private static final Map<String, Object> ROW = Map.of(
            "n",
            6.0,
            "s",
            "Hello",
            "a-b",
            "10",
            "none",
            Values.NULL,
            "time",
            1709213109.0, // Thursday, 2024-02-29 13:25:09 UTC
            "half",
            "x".repeat(StringFunctions.RESULT_BYTES_MAX / 2),
            "many",
            "x,".repeat(StringFunctions.PARTS_MAX + 1));

    private static String evaluate(String text) {
        Map<String, byte[]> parameters = Map.of("five", "5".getBytes(UTF_8), "code", "007".getBytes(UTF_8));
        Object value = Expression.parseBytes(ByteText.encode(text), parameters).evaluate(ROW::get);
        if (Values.isNull(value)) {
            return "null";
        }
        return value instanceof Double number ? Values.format(number) : ByteText.decode(value.toString());
    }

    private static void assertRefused(String text, String reason) {
        String reply = assertThrows(SearchException.class, () -> evaluate(text)).reply();
        assertTrue(reply.contains(reason), reply);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            1 + 2 * 3 - 4 / 8 => 6.5
            2 ^ 3 ^ 2 => 512
            -2 ^ 2 => 4
            @n-1 => 5
            7 % 4 + +1e1 => 13
            1 / 3 => 0.333333333333
            1 / 0 => inf
            0 / 0 => nan
            0 / 0 <= 1 => 0
            inf >= inf => 1
            @a\\-b > 9 => 1
            @a\\-b > '9' => 0
            @s == 1 => 0
            @none == NULL && @none < 0 => 1
            1 || 0 && 0 => 1
            !@n == 5 && 1 => 1
            exists(@missing) && @missing > 1 => 0
            exists(@none) + EXISTS(@s) => 1
            case(@n > 5, 'big', @missing) => big
            $five * 2 => 10
            format('%s', $code) => 007
            "it\\"s" => it"s
            abs(-2) + ceil(1.2) + floor(1.8) + sqrt(16) + log(exp(1)) => 10
            log2(536870912) == 29 => 1
            sqrt(@s) => nan
            to_number('1.5') + strlen(to_str(100)) => 4.5
            upper('école') => ÉCOLE
            lower(@s) => hello
            lower(@none) => null
            strlen('é') => 2
            startswith(@s, 'He') => 1
            contains('aaaa', 'aa') => 3
            contains('abc', '') => 4
            substr(@s, 1, 3) => ell
            substr(@s, -2, -1) => l
            strlen(substr(@s, -9, 2)) => 0
            1 ^ inf => 1
            strlen(substr(@s, 1e30, 1e30)) => 0
            format('%s%% of %s, %s', 50, @s, @none) => 50% of Hello, (null)
            split(' a, b ,,c') => [a, b, c]
            split('-a-;b/c', ';/', '-') => [a, b, c]
            timefmt(@time) => 2024-02-29T13:25:09Z
            timefmt(@time, '%c %j %I%p %U %W %V %y %%') => Thu Feb 29 13:25:09 2024 060 01PM 08 09 09 24 %
            timefmt(1e300) => null
            parsetime('2024-02-29T13:25:09Z', '%FT%TZ') => 1709213109
            parsetime('29 feb 24 2:25:09 pm +01:00', '%d %b %y %r %z') => 1709213109
            parsetime('2024-13-01', '%F') => null
            timefmt(minute(@time)) => 2024-02-29T13:25:00Z
            timefmt(hour(@time)) => 2024-02-29T13:00:00Z
            timefmt(day(@time)) => 2024-02-29T00:00:00Z
            timefmt(month(@time)) => 2024-02-01T00:00:00Z
            format('%s %s %s', year(@time), monthofyear(@time), dayofmonth(@time)) => 2024 1 29
            format('%s %s', dayofweek(@time), dayofyear(@time)) => 4 59
            year(@s) => null
            geodistance('13.361389,38.115556', '15.087269,37.502669') => 166274.26
            geodistance(13.361389, 38.115556, '15.087269 37.502669') => 166274.26
            geodistance('13.361389,38.115556', 15.087269, 37.502669) => 166274.26
            geodistance(1, 2) => nan
            """)
    void evaluates(String text, String expected) {
        assertEquals(expected, evaluate(text));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            1 + => Syntax error at offset 3
            (1 => Syntax error at offset 2
            @n = 1 => Syntax error at offset 3 near '= 1'
            1.2.3 => Syntax error at offset 0
            1 + 'open => Syntax error at offset 4
            price => Unknown symbol 'price'
            nosuch(1) => Unknown function name 'nosuch'
            matched_terms() => 'matched_terms' is not supported
            substr(@s, 1) => expects 3 arguments, but got 2
            $other => No such parameter
            @missing + 1 => consider using EXISTS if applicable for missing
            @s + 1 => Could not convert 'Hello' to a number
            strlen(split(@s)) => Could not convert a list to a string
            format('%d', 1) => Unknown format specifier
            format('%s') => Not enough arguments
            timefmt(0, '%Q') => %Q is not supported
            format('%s%s!', @half, @half) => limit of 1048576 bytes
            split(@many) => limit of 16384 parts
            """)
    void refuses(String text, String reason) {
        assertRefused(text, reason);
    }

    @Test
    void limitsNestingButNotFlatChains() {
        int max = Limits.NESTING_MAX;
        assertEquals("1", evaluate("(".repeat(max) + "1" + ")".repeat(max)));
        for (String opening : List.of("(", "!", "-", "abs(", "1^", "1||1&&1==1+1*(")) {
            assertRefused(opening.repeat(100 * max) + "1", "limit of 128 levels");
        }
        assertEquals("16384", evaluate("1" + "+1".repeat(Limits.CLAUSES_MAX - 1)));
        assertRefused("1" + "+1".repeat(Limits.CLAUSES_MAX), "limit of 16384 operands");
        assertRefused(" ".repeat(Limits.QUERY_BYTES_MAX) + "1", "limit of 1048576 bytes");
    }

    @Test
    void anIndexFilterTakesOrdinaryTextAndIsFalseWhenItFails() {
        Expression filter = Expression.parse("@größe > 16 && @city == 'Łódź'");
        assertEquals(List.of("größe", "city"), List.copyOf(filter.properties()));
        assertTrue(filter.test(Map.<String, Object>of("größe", "17", "city", "Łódź")::get));
        assertFalse(filter.test(Map.<String, Object>of("größe", 16.0, "city", "Łódź")::get));
        assertFalse(filter.test(Map.<String, Object>of("größe", "large", "city", "Łódź")::get));
        assertFalse(filter.test(_ -> null));
    }
}
