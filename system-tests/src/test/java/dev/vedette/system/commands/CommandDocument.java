package dev.vedette.system.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The generated page docs/reference/commands.md. Run its tests with {@code VEDETTE_WRITE_DOCS=yes} to regenerate it. */
final class CommandDocument {

    private static final Path FILE = Checkout.file("docs/reference/commands.md");

    private CommandDocument() {}

    /** Compares or replaces the text under a top-level heading. */
    static synchronized void checkPart(String heading, String text) throws IOException {
        String page = Files.readString(FILE);
        Matcher part =
                Pattern.compile("(?s)(?<=# " + heading + "\n\n).*?(?=\n# |\\z)").matcher(page);
        assertTrue(part.find(), FILE + " has no heading " + heading);
        if (System.getenv("VEDETTE_WRITE_DOCS") == null) {
            assertEquals(text, part.group(), "Set VEDETTE_WRITE_DOCS=yes to regenerate " + FILE);
        } else {
            Files.writeString(FILE, part.replaceFirst(Matcher.quoteReplacement(text)));
        }
    }
}
