package dev.vedette.tools.shards;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

class ToolOutputTest {

    @Property(seed = "60", tries = 200)
    void readsTablesAndProgressBars(
            @ForAll boolean terminal, @ForAll @IntRange(max = 100) int percent, @ForAll @LongRange long keys) {
        List<Object> read = new ArrayList<>();
        PrintWriter out = new PrintWriter(new ToolOutput(read::add, read::add, read::add));
        Table table = new Table("FROM", "TO", "SLOTS", "KEYS", "RANGES");
        table.add("[::1]:7000", "db:7001", 3, keys, "0-1 9");
        table.print(out);
        ProgressBar bar = new ProgressBar(out, terminal);
        bar.show(percent, 100, "slots");
        bar.end();
        out.println("Moved 3 slots.");
        assertEquals(
                List.of(new PlannedTransfer("[::1]:7000", "db:7001", 3, keys, "0-1 9"), percent, "Moved 3 slots."),
                read);
    }
}
