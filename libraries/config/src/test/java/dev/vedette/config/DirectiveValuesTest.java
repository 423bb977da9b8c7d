package dev.vedette.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values of single directives. The store's and the sentinel's tests cover whole files and the CONFIG command. */
class DirectiveValuesTest {

    /** Arguments at and beyond the limits of every syntax. */
    private static final List<String> POOL = split("""
            yes NO "" 0 1 -1 2 7 010 60 100 777 2000 65535 65536 2147483648 9223372036854775807 -9223372036854775808 \
            18446744073709551615 1k 1KB 3mb 5gb 1tb 10% 101% 99.9 nan normal replica pubsub always everysec nosave force \
            KEA g$ no one host "two words" "quote\\"d" "line\\nbreak" "\\xff\\x00" {title} a/b""");

    private static List<String> split(String line) {
        return Objects.requireNonNull(Words.split(line), line);
    }

    /** Applies a line of a configuration file. */
    private static ParsedValue read(String line, Object current) {
        List<String> words = split(line);
        return directive(line).readLine(words.subList(1, words.size()), current);
    }

    private static Directive directive(String line) {
        return Objects.requireNonNull(Directives.find(split(line).getFirst()), line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            appendonly YES                          | yes
            appendonly 1                            | argument must be 'yes' or 'no'
            appendonly yes no                       | wrong number of arguments
            appendfsync ALWAYS                      | always
            maxmemory 1k                            | 1000
            maxmemory 1Kb                           | 1024
            maxmemory 2g                            | 2000000000
            maxmemory 2gb                           | 2147483648
            maxmemory 1tb                           | argument must be a memory value
            maxmemory -1                            | argument must be a memory value
            maxmemory-clients 10%                   | 10%
            maxmemory-clients 101%                  | percentage argument must be less or equal to 100
            port 65535                              | 65535
            port 65536                              | argument must be between 0 and 65535 inclusive
            port 010                                | argument couldn't be parsed into an integer
            unixsocketperm 0770                     | 770
            unixsocketperm 8                        | argument couldn't be parsed as an octal number
            hz 1000                                 | 500
            save 60 1 10 1000                       | 60 1 10 1000
            save 60                                 | Invalid save parameters
            save 0 1                                | Invalid save parameters
            slaveof host 6379                       | host 6379
            replicaof host 65536                    | Invalid master port
            notify-keyspace-events Elg              | glE
            notify-keyspace-events KEg$lshzxetd     | AKE
            dbfilename ../dump.rdb                  | dbfilename can't be a path, just a filename
            client-output-buffer-limit slave 1kb 0 5 | normal 0 0 0 slave 1024 0 5 pubsub 33554432 8388608 60
            """)
    void showsTheValueOrTheError(String line, String expected) {
        Directive directive = directive(line);
        assertEquals(
                expected,
                switch (read(line, directive.defaultValue())) {
                    case ParsedValue.Accepted(Object value) ->
                        directive.syntax().show(value);
                    case ParsedValue.Refused(String reason) -> reason;
                });
    }

    @Test
    void everyNameBelongsToOneDirective() {
        for (Directive directive : Directives.ALL) {
            Stream.of(directive.name(), directive.alias(), directive.laterName())
                    .filter(Objects::nonNull)
                    .forEach(name -> assertSame(directive, Directives.find(name), name));
        }
    }

    /** A value that CONFIG REWRITE changes, or writes in a form that is refused, would break the next start. */
    @Test
    void anyArgumentsAreRefusedWithAReasonOrSurviveARewrite() {
        int accepted = 0;
        for (Directive directive : Directives.ALL) {
            if (directive.syntax() instanceof CompoundSyntax.Directory) {
                continue; // Its values depend on the file system.
            }
            boolean multiple = directive.is(Directive.Trait.MULTI_ARG);
            Random random = new Random(directive.name().hashCode());
            for (int round = 0; round < (multiple ? 5000 : 100); round++) {
                List<String> arguments = Stream.generate(() -> POOL.get(random.nextInt(POOL.size())))
                        .limit(multiple ? 1 + random.nextInt(4) : 1)
                        .toList();
                String input = directive + " " + arguments;
                switch (directive.readLine(arguments, directive.defaultValue())) {
                    case ParsedValue.Refused(String reason) -> assertFalse(reason.isBlank(), input);
                    case ParsedValue.Accepted(Object value) -> {
                        accepted++;
                        assertEquals(value, rewriteAndRead(directive, value), input);
                    }
                }
            }
        }
        assertTrue(accepted > 5000, accepted + " values were accepted");
    }

    private static Object rewriteAndRead(Directive directive, Object value) {
        Object current = directive.defaultValue();
        List<Object> savePoints = new ArrayList<>();
        for (String line : directive.syntax().override(directive.name(), value, current)) {
            current = assertInstanceOf(ParsedValue.Accepted.class, read(line, current), line)
                    .value();
            if (directive.syntax() instanceof CompoundSyntax.SavePoints) {
                // The lines of a file add up.
                savePoints.addAll(CompoundSyntax.SavePoints.points(current));
                current = savePoints;
            }
        }
        return current;
    }
}
