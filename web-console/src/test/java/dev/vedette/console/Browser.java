package dev.vedette.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Program;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.InvalidElementStateException;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** A headless Chromium for the console's tests. Starting one takes seconds, so a test class shares it. */
public final class Browser implements AutoCloseable {

    private static final int WIDTH = 1400;
    private static final int HEIGHT = 900;

    private final ChromeDriver driver;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    public static Browser start(Path profile) {
        Need.BROWSER.require();
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.WARNING);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(onPath("chromium"));
        options.addArguments(
                "--headless=new",
                "--disable-gpu",
                "--hide-scrollbars",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--accept-lang=en",
                "--window-size=" + WIDTH + "," + HEIGHT,
                "--user-data-dir=" + profile);
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // Chromium refuses to run as root with its sandbox.
        }
        options.setExperimentalOption(
                "prefs", Map.of("credentials_enable_service", false, "profile.password_manager_leak_detection", false));
        options.setCapability("goog:loggingPrefs", logs);
        options.setScriptTimeout(Eventually.LIMIT);
        File program = new File(System.getProperty("webdriver.chrome.driver", onPath("chromedriver")));
        return new Browser(new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(program)
                        .usingAnyFreePort()
                        .build(),
                options));
    }

    private static String onPath(String program) {
        try {
            return Program.shell("command -v " + program).output().strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ChromeDriver driver() {
        return driver;
    }

    /** Reloads a page at full width, and clears the browser's log. */
    public void open(String url) {
        driver.get("about:blank");
        driver.manage().logs().get(LogType.BROWSER);
        resize(WIDTH);
        driver.get(url);
    }

    /** Changes the URL fragment. */
    public void go(String hash) {
        script("location.hash = arguments[0]", hash);
    }

    public WebElement find(String css) {
        return driver.findElement(By.cssSelector(css));
    }

    public List<WebElement> all(String css) {
        return driver.findElements(By.cssSelector(css));
    }

    public String text(String css) {
        return find(css).getText();
    }

    /** Like {@link Eventually#match}, but also retries while an element is missing, replaced or not yet usable. */
    public <T extends @Nullable Object> T awaitMatch(
            String what, Eventually.Question<T> question, Predicate<? super T> wanted) {
        return Eventually.match(
                what,
                () -> {
                    try {
                        return question.ask();
                    } catch (NoSuchElementException
                            | StaleElementReferenceException
                            | InvalidElementStateException notRendered) {
                        throw new AssertionError(notRendered);
                    } catch (WebDriverException failure) {
                        // Logging in or out reloads the page, which aborts a query that is in progress.
                        if (String.valueOf(failure.getRawMessage()).contains("aborted by navigation")) {
                            throw new AssertionError(failure);
                        }
                        throw failure;
                    }
                },
                wanted);
    }

    public void awaitEqual(String what, Object wanted, Eventually.Question<? extends @Nullable Object> question) {
        awaitMatch(what + " is " + wanted, question, wanted::equals);
    }

    public void awaitHolds(String what, Eventually.Claim claim) {
        awaitEqual(what, true, () -> {
            claim.check();
            return true;
        });
    }

    public void click(String css) {
        awaitHolds(css + " can be clicked", () -> {
            WebElement element = find(css);
            assertTrue(element.isEnabled(), "it is disabled");
            element.click();
        });
    }

    /** Selects an option. One whose text is its value has no value attribute for a selector to match. */
    public void choose(String select, String value) {
        awaitHolds(
                select + " offers " + value,
                () -> all(select + " option").stream()
                        .filter(option -> value.equals(option.getDomProperty("value")))
                        .findFirst()
                        .orElseThrow(AssertionError::new)
                        .click());
    }

    public void type(String css, CharSequence... keys) {
        awaitHolds(css + " takes keys", () -> find(css).sendKeys(keys));
    }

    /** Waits until an element shows {@code part}, and returns all its text. */
    public String awaitText(String css, String part) {
        return awaitMatch(css + " shows " + part, () -> text(css), text -> text.contains(part));
    }

    public @Nullable Object script(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    public void resize(int width) {
        resize(width, HEIGHT);
    }

    public void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    public void dark(boolean dark) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
    }

    /** Asserts that the page needs no horizontal scrolling. */
    public void assertFits() {
        awaitEqual(
                "the overflow of " + driver.getCurrentUrl(),
                "0",
                () -> String.valueOf(
                        script("return document.documentElement.scrollWidth - document.documentElement.clientWidth")));
    }

    /**
     * Asserts that there is no script error, failed request or CSP violation, except those that contain an expected
     * text.
     */
    public void noComplaints(String... expected) {
        assertEquals(
                List.of(),
                driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                        .map(LogEntry::getMessage)
                        .filter(message -> Stream.of(expected).noneMatch(message::contains))
                        .toList());
    }

    /** Saves the visible part of the page as {@code NAME.png}. */
    public void screenshot(Path directory, String name) {
        try {
            Files.write(
                    Files.createDirectories(directory).resolve(name + ".png"),
                    driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With {@code -Dvedette.screenshots=DIR}, saves the page at three widths, light and dark. */
    public void screenshots(String name) {
        String folder = System.getProperty("vedette.screenshots");
        if (folder == null) {
            return;
        }
        for (int width : List.of(390, 1024, 1440)) {
            resize(width, width == 390 ? 1800 : 1100);
            for (String scheme : List.of("dark", "light")) {
                dark(scheme.equals("dark"));
                driver.executeAsyncScript(
                        "document.getAnimations().forEach(each => each.cancel()); setTimeout(arguments[0], 100)");
                screenshot(Path.of(folder), name + "-" + width + "-" + scheme);
            }
        }
        resize(WIDTH);
    }

    @Override
    public void close() {
        driver.quit();
    }
}
