package dev.vedette.system.seed;

import java.util.List;
import java.util.stream.Collectors;

/** Expected lines, in order. {@code ...} matches any number of lines. */
record Expected(List<ExpectedLine> wanted) {

    private static final String GAP = "...";

    /** Some expected lines have not appeared yet. */
    static final int NOT_YET = -1;

    /** A line contradicts the expectation. */
    static final int IMPOSSIBLE = -2;

    Expected {
        wanted = List.copyOf(wanted);
    }

    static Expected of(List<String> texts) {
        return new Expected(texts.stream().map(ExpectedLine::new).toList());
    }

    /** Returns the number of lines that the match consumes, or one of the negative constants. */
    int used(List<String> lines, Names known) {
        int at = 0;
        boolean gap = false;
        for (ExpectedLine next : wanted) {
            if (next.toString().equals(GAP)) {
                gap = true;
                continue;
            }
            while (at < lines.size() && gap && !next.fits(lines.get(at), known.copy())) {
                at++;
            }
            if (at == lines.size()) {
                return NOT_YET;
            }
            if (!next.fits(lines.get(at), known)) {
                return IMPOSSIBLE;
            }
            at++;
            gap = false;
        }
        return gap ? lines.size() : at;
    }

    /** Returns whether the lines match, with none left over. */
    boolean fits(List<String> lines, Names known) {
        return used(lines, known) == lines.size();
    }

    @Override
    public String toString() {
        return wanted.stream().map(String::valueOf).collect(Collectors.joining("\n"));
    }
}
