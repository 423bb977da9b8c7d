package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.deque.html.axecore.selenium.AxeBuilder;
import dev.vedette.console.Browser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs axe-core on the current page. It uses the bundled script directly, because AxeBuilder opens a second window for each run. */
final class Accessibility {
    private static final String RUN = """
            const [options, done] = arguments;
            axe.run({...options, resultTypes: ['violations']}).then(results => done(results.passes.length === 0 ? ['axe checked nothing'] : results.violations
              .filter(rule => ['serious', 'critical'].includes(rule.impact))
              .flatMap(rule => rule.nodes.slice(0, 3).map(node => `${rule.id} at ${node.target}: ${node.failureSummary}`))), error => done([String(error)]));""";

    private Accessibility() {}

    /** Fails on a serious or critical violation. The dark theme differs only in its colours, so only its contrast is checked. */
    static void check(Browser browser) {
        if (Boolean.TRUE.equals(browser.script("return window.axe === undefined"))) {
            browser.script(source());
        }
        browser.dark(true);
        assertEquals(
                List.of(),
                browser.driver().executeAsyncScript(RUN, Map.of("runOnly", List.of("color-contrast"))),
                "dark theme");
        browser.dark(false);
        assertEquals(
                List.of(),
                browser.driver().executeAsyncScript(RUN, Map.of()),
                browser.driver().getCurrentUrl());
    }

    private static String source() {
        try (InputStream in = Objects.requireNonNull(AxeBuilder.class.getResourceAsStream("/axe.min.js"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
