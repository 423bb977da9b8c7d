package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.Browser;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.testkit.Eventually;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.function.Executable;

/** Drives the browser through named steps, and saves a screenshot after each. A failed step does not end the tour, so one run shows several faults. */
final class Tour implements AutoCloseable {

    private static final Path SCREENSHOTS = Path.of(System.getProperty("vedette.screenshots", "target/console-tour"));
    private static final int FAILURES_MAX = 4;

    private final Browser browser;
    private final String name;
    private final List<AssertionError> failures = new ArrayList<>();
    private int steps;

    Tour(Browser browser, String name) {
        this.browser = browser;
        this.name = name;
    }

    /** Runs a step, which must leave no error on the page and no horizontal overflow. */
    void step(String title, Eventually.Claim actions) {
        String file = "%s-%02d-%s".formatted(name, ++steps, title);
        try {
            actions.check();
            browser.awaitEqual(
                    "the errors",
                    "",
                    () -> String.valueOf(
                            browser.script(
                                    "return [...document.querySelectorAll('.failure[role=alert], #dead-end')].map(e => e.textContent).join()")));
            browser.assertFits();
        } catch (Exception | AssertionError failure) {
            failures.add(new AssertionError(file + ": " + failure.getMessage(), failure));
        }
        browser.screenshot(SCREENSHOTS, file);
        assertTrue(failures.size() < FAILURES_MAX, "too many steps have failed");
    }

    /** A step that opens a view and waits until an element shows the text. */
    void view(String title, String hash, String css, String text) {
        step(title, () -> {
            browser.go(hash);
            browser.awaitText(css, text);
        });
    }

    /** Replaces an input's text in one edit, as pasting does. */
    void fill(String css, String text) {
        browser.awaitHolds(
                css + " is filled",
                () -> browser.script(
                        "arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event('input'))",
                        browser.find(css),
                        text));
    }

    /** Clicks a button as soon as it is enabled, without the cost of simulating a pointer. */
    void press(String css) {
        browser.awaitEqual(
                css + " is pressed",
                "true",
                () -> String.valueOf(browser.script(
                        "const button = document.querySelector(arguments[0]); const ready = button?.disabled === false; if (ready) button.click(); return ready",
                        css)));
    }

    /** Previews an operation until its checks pass, and runs it. */
    void operate(String button) {
        browser.awaitHolds(button + " has run", () -> {
            browser.script("document.getElementById('plan-close')?.click()");
            press(button);
            assertTrue(
                    browser.awaitText("#plan-status", ".").contains("This is a preview"), () -> browser.text("#plan"));
            press("#plan-run");
            assertEquals(
                    "Done.",
                    browser.awaitMatch(
                            "the outcome",
                            () -> browser.text("#plan-status"),
                            status -> !status.matches("(This is a preview|Running).*")),
                    () -> browser.text("#plan"));
        });
        press("#plan-close");
    }

    /** Sends a line from the shell of a node. */
    void shell(VedetteNode node, String line) {
        browser.go("shell/" + node.address());
        browser.awaitText("#shell-prompt", node.address());
        fill("#shell-line", line);
        press(".shell [type=submit]");
    }

    @Override
    public void close() {
        assertAll(failures.stream().<Executable>map(failure -> () -> {
            throw failure;
        }));
    }
}
