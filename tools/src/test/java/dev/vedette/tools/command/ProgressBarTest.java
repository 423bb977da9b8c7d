package dev.vedette.tools.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ProgressBarTest {

    private static String shown(boolean terminal) {
        StringWriter text = new StringWriter();
        ProgressBar bar = new ProgressBar(new PrintWriter(text, true), terminal);
        bar.show(50, 100, "long");
        bar.show(51, 100, "long");
        bar.show(100, 100, "x");
        bar.end();
        return text.toString().replace("#".repeat(15), "#").replace("-".repeat(15), "-");
    }

    @Test
    void aTerminalGetsOneLineThatIsRedrawn() {
        assertEquals("\r[#-]  50%  long\r[#-]  51%  long\r[##] 100%  x   \n", shown(true));
    }

    @Test
    void aLogGetsALinePerTenth() {
        assertEquals("[#-]  50%  long\n[##] 100%  x\n", shown(false));
    }
}
