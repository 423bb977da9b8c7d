package dev.vedette.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.vedette.keyspace.KeyHash;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Turns a parser's tokens into canonical text, and checks its size. Of several members with one name, the first keeps its
 * position and the last provides the value, as in Redis.
 */
final class CanonicalWriter {

    /** Larger objects are checked for duplicate names by sorting. */
    private static final int PAIRWISE_MEMBERS_MAX = 48;

    private final Budget budget;
    private final TextBuffer out;
    /** The offsets and name hashes of the members of all open objects. */
    private int[] offsets = new int[32];

    private long[] hashes = new long[32];
    private int members;
    /** For each open container, the value of {@link #members} at its start. */
    private int[] firstMembers = new int[8];

    private int depth;
    private int deepest;

    /** A parsed value and its nesting depth, which is 0 for a scalar. */
    record Parsed(Node node, int depth) {

        /** Converts canonical text into its stored form. */
        Parsed indexed(Draft draft) {
            return new Parsed(ContainerBuilder.index(node.flatten(), draft), depth);
        }
    }

    CanonicalWriter(int inputBytes, Budget budget) {
        this.budget = budget;
        out = new TextBuffer(Math.min(inputBytes, Budget.DOCUMENT_BYTES_MAX) + 1L);
    }

    int depth() {
        return depth;
    }

    void open(boolean object) {
        budget.checkDepth(depth + 1);
        if (depth == firstMembers.length) {
            firstMembers = Arrays.copyOf(firstMembers, 2 * depth);
        }
        firstMembers[depth++] = members;
        deepest = Math.max(deepest, depth);
        out.add(object ? '{' : '[');
    }

    void close(boolean object) {
        int first = firstMembers[--depth];
        if (mayHaveDuplicates(first)) {
            removeDuplicates(first);
        }
        members = first;
        out.close(object);
        endValue();
    }

    void name(char[] chars, int from, int to) {
        if (members == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * members);
            hashes = Arrays.copyOf(hashes, 2 * members);
        }
        int start = out.length;
        Strings.write(chars, from, to, out);
        offsets[members] = start;
        hashes[members++] = KeyHash.of(out.bytes, start, out.length - start);
        out.add(':');
    }

    void string(char[] chars, int from, int to) {
        Strings.write(chars, from, to, out);
        endValue();
    }

    void scalar(Packed text) {
        text.writeTo(out);
        endValue();
    }

    /** Writes a number and returns true if its text needs no conversion. */
    boolean numberIfCanonical(char[] chars, int from, int to) {
        out.ensure(to - from);
        int end = out.length;
        for (int at = from; at < to; at++) {
            out.bytes[end++] = (byte) chars[at];
        }
        if (CanonicalCheck.number(out.bytes, out.length, end) != end) {
            return false;
        }
        out.length = end;
        endValue();
        return true;
    }

    private void endValue() {
        budget.checkGrowth(0, out.length);
        if (depth > 0) {
            out.add(',');
        }
    }

    private boolean mayHaveDuplicates(int first) {
        boolean sorted = members - first > PAIRWISE_MEMBERS_MAX;
        if (sorted) {
            Arrays.sort(hashes, first, members);
        }
        for (int i = first + 1; i < members; i++) {
            for (int k = sorted ? i - 1 : first; k < i; k++) {
                if (hashes[k] == hashes[i]) {
                    return true;
                }
            }
        }
        return false;
    }

    private void removeDuplicates(int first) {
        int base = offsets[first];
        byte[] text = Arrays.copyOfRange(out.bytes, base, out.length);
        Map<String, Packed> unique = new LinkedHashMap<>();
        for (int i = first; i < members; i++) {
            int from = offsets[i] - base;
            int to = i + 1 < members ? offsets[i + 1] - base : text.length;
            String name = new String(text, from, TextScanner.stringEnd(text, from) - from, ISO_8859_1);
            unique.put(name, new Packed(text, from, to));
        }
        out.length = base;
        unique.values().forEach(member -> member.writeTo(out));
    }

    Parsed finish() {
        return new Parsed(out.toPacked(), deepest);
    }
}
