package dev.vedette.timeseries.series;

import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueType;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.Sample;
import dev.vedette.timeseries.samples.Samples;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A time series. An empty one stays in the keyspace. Key names have one byte per char. */
public final class SeriesValue extends Value {

    public static final String TYPE_NAME = "TSDB-TYPE";

    private static final int OBJECT_BYTES = 240;
    private static final int RULE_BYTES = 200;
    private static final int DIGEST_BATCH_BYTES = 4096;

    /** The result of adding a sample. */
    public enum Outcome {
        APPENDED,
        /** The sample is not the newest, or has changed the newest. */
        INSERTED,
        IGNORED,
        TOO_OLD,
        DUPLICATE
    }

    /** The name of its own key, which the RDB form and the other end of a rule contain. */
    String key = "";

    /** With {@link #rules}, only valid as far as {@link RuleLinks} confirms it. */
    @Nullable
    String source;

    final List<Rule> rules = new ArrayList<>(0);

    private final Samples samples;
    private SeriesOptions options;
    private long labelBytes;

    public SeriesValue(SeriesOptions options) {
        samples = new Samples(memory(), options.compressed(), options.chunkBytes());
        this.options = options;
        labelBytes = labelBytes(options);
    }

    private SeriesValue(SeriesValue original, boolean sharing) {
        if (sharing) {
            inheritMemory(original);
            source = original.source;
            original.rules.forEach(rule -> rules.add(rule.copy()));
        } else {
            allocateLike(original);
        }
        samples = sharing ? original.samples.sharing() : original.samples.copyTo(memory());
        key = original.key;
        options = original.options;
        labelBytes = original.labelBytes;
    }

    private SeriesValue(String key, SeriesOptions options, Samples samples) {
        this.key = key;
        this.options = options;
        this.samples = samples;
    }

    /** Returns a view without rules and source. It must not be modified or stored. */
    public SeriesValue withoutRules() {
        return new SeriesValue(key, options, samples);
    }

    private static long labelBytes(SeriesOptions options) {
        return options.labels().stream().mapToLong(Label::heapBytes).sum();
    }

    public String key() {
        return key;
    }

    public SeriesOptions options() {
        return options;
    }

    /** The encoding must stay the same. */
    public void setOptions(SeriesOptions changed) {
        options = changed;
        labelBytes = labelBytes(changed);
        samples.setChunkBytes(changed.chunkBytes());
    }

    /** Returns all stored samples, including those before {@link #retainedFrom}. */
    public Samples samples() {
        return samples;
    }

    /** Returns the oldest timestamp within the retention period. */
    public long retainedFrom() {
        return options.retentionMillis() == 0 ? 0 : Math.max(0, samples.lastTime() - options.retentionMillis());
    }

    /** Returns the retained samples between two inclusive bounds. */
    public Rows between(long from, long to, boolean reverse) {
        return samples.between(Math.max(from, retainedFrom()), to, reverse);
    }

    /** Returns the first retained sample from a timestamp on, in either direction, that is not NaN. */
    public @Nullable Sample nearestNumber(long time, boolean backwards) {
        return nextNumber(backwards ? between(0, time, true) : between(time, Long.MAX_VALUE, false));
    }

    /** Returns the next sample that is not NaN, or null. */
    public static @Nullable Sample nextNumber(Rows rows) {
        while (rows.next()) {
            if (!Double.isNaN(rows.value())) {
                return new Sample(rows.time(), rows.value());
            }
        }
        return null;
    }

    /** Adds a sample without running the rules; see {@link Compaction}. */
    Outcome add(long time, double value, DuplicatePolicy policy) {
        if (time < retainedFrom()) {
            return Outcome.TOO_OLD;
        }
        if (policy == DuplicatePolicy.LAST && isCloseToNewest(time, value)) {
            return Outcome.IGNORED;
        }
        if (samples.isEmpty() || time > samples.lastTime()) {
            samples.append(time, value, retainedFrom());
            return Outcome.APPENDED;
        }
        Rows old = samples.between(time, time, false);
        boolean exists = old.next();
        if (exists && policy.refuses(old.value(), value)) {
            return Outcome.DUPLICATE;
        }
        samples.put(time, exists ? policy.merge(old.value(), value) : value);
        return Outcome.INSERTED;
    }

    private boolean isCloseToNewest(long time, double value) {
        return !samples.isEmpty()
                && time >= samples.lastTime()
                && time - samples.lastTime() <= options.ignoredMillis()
                && Math.abs(value - samples.lastValue()) <= options.ignoredDifference();
    }

    @Override
    protected void storedUnder(byte[] name) {
        key = ByteText.of(name);
    }

    @Override
    protected List<String> indexTerms() {
        return options.labels().stream().map(Label::term).toList();
    }

    @Override
    public ValueType type() {
        return ValueType.MODULE;
    }

    @Override
    public String typeName() {
        return TYPE_NAME;
    }

    @Override
    public String encoding() {
        return "raw";
    }

    @Override
    public long size() {
        return 1;
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES
                + key.length()
                + labelBytes
                + (long) RULE_BYTES * rules.size()
                + samples.heapBytes()
                + blobBytes();
    }

    @Override
    public long digestEffort() {
        return 1 + samples.count();
    }

    /** Only an exact digest covers the rules, which Redis's DUMP omits, and the samples that wait to be dropped. */
    @Override
    public void digest(ValueDigest digest) {
        boolean exact = digest.scope() == ValueDigest.Scope.EXACT;
        digest.ordered(options.retentionMillis());
        options.labels().forEach(label -> digest.ordered(ByteText.bytes(label.term())));
        if (exact) {
            digest.ordered(ByteText.bytes(options + " " + key + " " + source));
            rules.forEach(rule -> digest.ordered(ByteText.bytes(
                    rule.destination + " " + rule.aggregator + rule.buckets + rule.openStart + " " + rule.result())));
        }
        ByteBuffer batch = ByteBuffer.allocate(DIGEST_BATCH_BYTES);
        for (Rows rows = samples.between(exact ? 0 : retainedFrom(), Long.MAX_VALUE, false); rows.next(); ) {
            if (!batch.putLong(rows.time()).putDouble(rows.value()).hasRemaining()) {
                digest.ordered(batch.clear().array());
            }
        }
        digest.ordered(batch.array(), 0, batch.position());
    }

    /** The copy has no rules and no source. */
    @Override
    public Value copy() {
        return new SeriesValue(this, false);
    }

    @Override
    public Value successor() {
        return new SeriesValue(this, true);
    }
}
