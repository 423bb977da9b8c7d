package dev.vedette.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every example alert rule has a promtool test in which it fires and one in which it stays quiet. */
class AlertRulesIT {

    /** The start of a test case, up to its expected alerts, in block or flow style. */
    private static final String CASE = "alertname: (\\w+)(?:(?!alertname:|exp_alerts:)[\\s\\S])*exp_alerts:\\s*";

    static List<Path> ruleFiles() throws IOException {
        try (Stream<Path> files = Files.list(Checkout.file("examples/monitoring"))) {
            return files.filter(file -> file.toString().endsWith("alerts.yml")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("ruleFiles")
    void eachRuleFiresAndStaysQuiet(Path rules) throws IOException {
        Path tests = Path.of(rules.toString().replace("alerts.yml", "alerts-test.yml"));
        Set<String> alerts = names(rules, "- alert: (\\w+)");
        assertFalse(alerts.isEmpty());
        assertEquals(alerts, names(tests, CASE + "(?:-|\\[\\s*\\{)"), "rules with a test that fires them");
        assertEquals(alerts, names(tests, CASE + "\\[]"), "rules with a test that keeps them quiet");
        Program.Result result = Program.of("promtool", "test", "rules", tests).run();
        assertEquals(0, result.status(), result.output());
    }

    private static Set<String> names(Path file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
