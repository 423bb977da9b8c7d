package dev.vedette.tools.command;

import dev.vedette.syntax.TerminalText;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/** A tool's standard output or standard error. It passes all text through {@link TerminalText#escape}, and flushes each line. */
public final class EscapingWriter extends PrintWriter {

    private final PrintWriter screen;

    public EscapingWriter(PrintWriter screen) {
        super(screen, true);
        this.screen = screen;
    }

    /** Returns the writer for the tool's own control characters. */
    static PrintWriter unescaped(PrintWriter writer) {
        return writer instanceof EscapingWriter escaping ? escaping.screen : writer;
    }

    /** Passes a line on in one call, so that the lines of two threads do not mix. */
    @Override
    public void println(@Nullable String line) {
        screen.println(TerminalText.escape(String.valueOf(line)));
        screen.flush();
    }

    @Override
    public void write(String text, int offset, int length) {
        screen.write(TerminalText.escape(text.substring(offset, offset + length)));
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    @Override
    public void write(int character) {
        write(String.valueOf((char) character));
    }
}
