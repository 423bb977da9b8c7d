package dev.vedette.tools.cluster;

import java.io.Writer;
import java.util.function.Consumer;

/** Passes each complete line that is not empty to a consumer. */
final class LineWriter extends Writer {

    private final Consumer<String> lines;
    private final StringBuilder line = new StringBuilder();

    LineWriter(Consumer<String> lines) {
        this.lines = lines;
    }

    @Override
    public void write(char[] characters, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            if (characters[i] != '\n' && characters[i] != '\r') {
                line.append(characters[i]);
            } else if (!line.isEmpty()) {
                lines.accept(line.toString());
                line.setLength(0);
            }
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
