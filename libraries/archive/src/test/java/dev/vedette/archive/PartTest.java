package dev.vedette.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

class PartTest {
    @Property(tries = 300, seed = "1")
    void aNameHasTheWholePart(
            @ForAll @LongRange(min = 0, max = 99_999_999_999L) long second,
            @ForAll @LongRange(min = 0) long offset,
            @ForAll @LongRange(min = 0, max = 0xffffffffL) long crc,
            @ForAll boolean flushed) {
        for (Part part : List.of(
                new Part.Segment(
                        second,
                        second / 2,
                        Part.Segment.FIRST,
                        offset / 2,
                        "ab12",
                        offset,
                        5461,
                        crc,
                        flushed ? List.of(1L, second) : List.of()),
                new Part.Snapshot(second, "ab12", offset, crc),
                new Part.Settings(second, offset, crc))) {
            assertEquals(part, Part.parse(part.name()));
        }
    }

    @Property(tries = 1000, seed = "2")
    void aChangedNameIsAnotherPartOrNone(
            @ForAll @IntRange(min = 0, max = 50) int at,
            @ForAll @StringLength(max = 3) @Chars({'_', '.', '1', 'x', '-', '/'}) String text) {
        String name = new StringBuilder(
                        new Part.Segment(1_800_000_005, 1_800_000_000, "a", 1, "b", 22, 16384, 255, List.of(7L)).name())
                .replace(at, at + 1, text)
                .toString();
        Part part = Part.parse(name);
        assertTrue(part == null || part.name().equals(name), name);
    }

    @Test
    void otherFilesAreNoParts() {
        for (String name : List.of(
                "", ".", "dump.rdb", "probe-1", ".partial-1", "20270110T044752Z", "20270110T044752Z_1_ff.json.bak")) {
            assertNull(Part.parse(name), name);
        }
    }

    @Test
    void aLocationIsADirectoryOrABucket() {
        assertEquals(new Location.Directory(Path.of("/mnt/é")), Location.parse("/mnt/é"));
        assertEquals(new Location.Bucket("b", "", null, null), Location.parse("s3://b/"));
        assertEquals(
                new Location.Bucket("b", "a/c d/", URI.create("http://h:9000"), "eu-1"),
                Location.parse("s3://b/a/c d/?endpoint=http://h:9000&region=eu-1"));
        for (String invalid : List.of(
                "s3://",
                "s3://key:secret@b/x",
                "gs://b",
                "s3://b?endpoint=h",
                "s3://b?secret=1",
                "s3://b?endpoint=http://u:p@h")) {
            assertThrows(IllegalArgumentException.class, () -> Location.parse(invalid), invalid);
        }
    }
}
