package dev.vedette.system.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A Markdown file, split into prose and code.
 *
 * @param prose the text outside fenced code blocks
 * @param console the lines of all blocks that are fenced as {@code console}
 */
record Page(String prose, List<String> console) {

    /** The root of the checkout. */
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final String FENCE = "```";
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`]*`");
    private static final Pattern LINK = Pattern.compile("(?m)(?:\\]\\(|^\\[[^\\]]+\\]: +)([^)\\s]+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*)$");

    static Page read(Path file) throws IOException {
        StringBuilder prose = new StringBuilder();
        List<String> console = new ArrayList<>();
        String openFence = "";
        for (String line : Files.readAllLines(file)) {
            if (line.strip().startsWith(FENCE)) {
                openFence = openFence.isEmpty() ? line.strip() : "";
            } else if (openFence.isEmpty()) {
                prose.append(line).append('\n');
            } else if (openFence.equals(FENCE + "console")) {
                console.add(line);
            }
        }
        return new Page(prose.toString(), console);
    }

    /** Returns the targets of all links and images, except absolute URLs. */
    List<String> relativeLinks() {
        return LINK.matcher(CODE_SPAN.matcher(prose).replaceAll(""))
                .results()
                .map(link -> link.group(1))
                .filter(target -> !target.matches("[a-z]+:.*"))
                .toList();
    }

    /** Returns the anchors that GitHub generates for the headings. */
    Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(prose).results().forEach(heading -> {
            String slug = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("\\]\\([^)]*\\)|[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String anchor = slug;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = slug + "-" + repeat;
            }
        });
        return anchors;
    }
}
