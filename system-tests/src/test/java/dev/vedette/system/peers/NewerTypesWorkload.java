package dev.vedette.system.peers;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random commands on arrays and vector sets, some of them invalid. Their replies do not depend on the graph or on rounding. */
final class NewerTypesWorkload {

    private static final List<String> ARRAY_WRITES = List.of(
            "ARSET A I *V",
            "ARMSET A *P",
            "ARDEL A *N",
            "ARDELRANGE A I I",
            "ARINSERT A *V",
            "ARRING A 0|1|3|5|200|300|x *V",
            "ARSEEK A I");
    private static final List<String> ARRAY_READS = List.of(
            "ARGET A I",
            "ARMGET A I I",
            "ARGETRANGE A N I",
            "ARSCAN A I I",
            "ARSCAN A I I LIMIT 0|3|x",
            "ARLEN A",
            "ARCOUNT A",
            "ARNEXT A",
            "ARLASTITEMS A 0|5|999|x",
            "ARLASTITEMS A 5 REV|x",
            "AROP A I I SUM|MIN|MAX|AND|OR|XOR|USED|MATCH|x",
            "AROP A I I MATCH V",
            "ARGREP A -|+|7 -|+|300 G NOCASE|WITHVALUES|AND G",
            "ARGREP A - + G LIMIT 2",
            "TYPE A");
    private static final List<String> SETS = List.of(
            "f VALUES 3 C C C E NOQUANT",
            "f FP32 F E NOQUANT EF 150",
            "q VALUES 3 C C C E",
            "b VALUES 3 C C C E BIN M 5",
            "r REDUCE 3 VALUES 7 C C C C C C C E NOQUANT",
            "f VALUES 2 C C E NOQUANT",
            "q VALUES 3 C C C E BIN|x|Q8");
    private static final List<String> SET_READS = List.of(
            "VCARD S",
            "VDIM S",
            "VISMEMBER S E",
            "VGETATTR S E",
            "VRANGE S -|[e1|(e2|x +|[e3|(e30 -1|0|3",
            "VSIM S ELE E TRUTH COUNT 99",
            "VSIM S ELE E COUNT 99 FILTER .a>1|1in.a||.a%2==0&&!(.a==4)|.s=='x'|.a@");

    private final Random random;
    private int added;

    NewerTypesWorkload(long seed) {
        random = new Random(seed);
    }

    /** @param replacesVectors false for a Redis master, which does not replicate that */
    String[] write(boolean replacesVectors) {
        return switch (random.nextInt(6)) {
            case 0, 1 ->
                expand("VADD " + pick(SETS).replaceFirst(" E\\b", replacesVectors ? " E" : " n" + added++)
                        + pick(List.of("", " SETATTR J", " CAS")));
            case 2 -> expand(pick(List.of("VREM S E", "VSETATTR S E J")));
            default -> expand(pick(ARRAY_WRITES));
        };
    }

    /** Returns a write that a Redis master refuses or applies differently, or that moves a whole value. */
    String[] writeForVedette() {
        return expand(pick(List.of(
                "COPY S S REPLACE",
                "COPY S S",
                "COPY A A REPLACE",
                "RENAME S S",
                "DEL S",
                "VADD q VALUES 3 C C C E SETATTR |")));
    }

    /** Returns the words that writes with this command use. */
    static Set<String> wordsWith(String command) {
        NewerTypesWorkload workload = new NewerTypesWorkload(1);
        return Stream.generate(() -> workload.write(true))
                .limit(1000)
                .filter(words -> words[0].equals(command))
                .flatMap(Stream::of)
                .collect(Collectors.toSet());
    }

    String[] read() {
        return expand(pick(random.nextBoolean() ? ARRAY_READS : SET_READS));
    }

    private String[] expand(String template) {
        return Stream.of(template.split(" ")).flatMap(this::words).toArray(String[]::new);
    }

    private Stream<String> words(String word) {
        if (word.startsWith("*")) {
            return IntStream.range(0, pick(List.of(1, 1, 2, 5, 150))).boxed().flatMap(_ -> words(word.substring(1)));
        }
        return switch (word) {
            case "A" -> words("a1|a1|a2|q");
            case "S" -> words("f|q|b|r|a1");
            case "N" -> Stream.of(Integer.toString(random.nextInt(random.nextBoolean() ? 20 : 600)));
            case "I" ->
                words(
                        random.nextInt(5) > 0
                                ? "N"
                                : "70000|9223372036854775808|18446744073709551613|18446744073709551615|-1|+3");
            case "V" ->
                words(
                        random.nextBoolean()
                                ? "N"
                                : "a|B||1.5|1.0|007|1e3|-2.25|inf|2305843009213693952|" + "long".repeat(200));
            case "P" -> Stream.concat(words("N"), words("V"));
            case "G" ->
                Stream.of(expand(
                        pick(List.of("EXACT V", "MATCH a|b|1", "GLOB ?|l*", "RE ^[[:digit:]]+$|g{2,}|[\\.]|^$"))));
            case "C" -> Stream.of(Double.toString(random.nextInt(-999, 999) / 100.0));
            case "F" -> Stream.of(floatBytes() + floatBytes() + floatBytes());
            case "E" -> Stream.of("e" + random.nextInt(40));
            case "J" -> words("{\"a\":" + random.nextInt(5) + ",\"s\":\"x\"}|{\"a\":[1,2]}|junk");
            default -> Stream.of(pick(List.of(word.split("\\|", -1))));
        };
    }

    /** Returns a float whose four bytes are ASCII characters. */
    private String floatBytes() {
        return "aa" + (char) random.nextInt('!', '~') + pick(List.of("=", ">", "?"));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
