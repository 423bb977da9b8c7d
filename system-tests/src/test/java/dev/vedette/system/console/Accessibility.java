package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.deque.html.axecore.selenium.AxeBuilder;
import dev.vedette.console.Browser;
import dev.vedette.testkit.Round;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs axe-core on the current page. It uses the bundled script directly, because AxeBuilder opens a second window for each run. */
final class Accessibility {
    private static final String CONTRAST = "color-contrast";
    private static final String RUN = """
            const [options, done] = arguments;
            axe.run({...options, resultTypes: ['violations']}).then(results => done(results.passes.length === 0 ? ['axe checked nothing'] : results.violations
              .filter(rule => ['serious', 'critical'].includes(rule.impact))
              .flatMap(rule => rule.nodes.slice(0, 3).map(node => `${rule.id} at ${node.target}: ${node.failureSummary}`))), error => done([String(error)]));""";

    private Accessibility() {}

    /** Fails on a serious or critical violation. The short round omits the contrast. */
    static void check(Browser browser) {
        run(browser, Map.of("rules", Map.of(CONTRAST, Map.of("enabled", false))), "structure");
        if (!Round.isShort()) {
            checkContrast(browser);
        }
    }

    /** Checks both themes. This takes several times as long as all other rules. */
    static void checkContrast(Browser browser) {
        browser.dark(true);
        run(browser, Map.of("runOnly", List.of(CONTRAST)), "dark theme");
        browser.dark(false);
        run(browser, Map.of("runOnly", List.of(CONTRAST)), "light theme");
    }

    private static void run(Browser browser, Map<String, Object> options, String subject) {
        if (Boolean.TRUE.equals(browser.script("return window.axe === undefined"))) {
            browser.script(source());
        }
        assertEquals(
                List.of(),
                browser.driver().executeAsyncScript(RUN, options),
                subject + " of " + browser.driver().getCurrentUrl());
    }

    private static String source() {
        try (InputStream in = Objects.requireNonNull(AxeBuilder.class.getResourceAsStream("/axe.min.js"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
