package dev.vedette.wire.rdb;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Copies a reader's callbacks to an {@link RdbWriter}, which produces the same contents in the plain encodings. */
final class Transcriber extends StreamParts {

    private interface Begin {
        void with(long count) throws IOException;
    }

    private interface Part {
        void write() throws IOException;
    }

    private final RdbWriter writer;
    private final List<Part> parts = new ArrayList<>();
    private Begin begin = count -> {};
    private final List<Long> fieldTimes = new ArrayList<>();
    private int partsPerElement;

    Transcriber(RdbWriter writer) {
        this.writer = writer;
    }

    @Override
    public void version(int version) throws IOException {
        writer.header(version >= RdbFormat.VERSION_WITH_EXPIRING_FIELDS);
    }

    @Override
    public void selectDb(int database) throws IOException {
        writer.selectDb(database);
    }

    @Override
    public void resizeDb(long keys, long expires) throws IOException {
        writer.resizeDb(keys, expires);
    }

    @Override
    public void function(byte[] code) throws IOException {
        writer.function(code);
    }

    @Override
    public void string(byte[] key, byte[] value, RdbMeta meta) throws IOException {
        writer.meta(meta);
        writer.string(key, 0, key.length, value, 0, value.length);
    }

    @Override
    public void beginList(byte[] key, RdbMeta meta, int sizeHint) {
        begin(meta, 1, count -> writer.beginList(key, 0, key.length, count));
    }

    @Override
    public void element(byte[] element) {
        part(element);
    }

    @Override
    public void beginSet(byte[] key, RdbMeta meta, int sizeHint) {
        begin(meta, 1, count -> writer.beginSet(key, 0, key.length, count));
    }

    @Override
    public void member(byte[] member) {
        part(member);
    }

    @Override
    public void beginHash(byte[] key, RdbMeta meta, int sizeHint) {
        fieldTimes.clear();
        begin(meta, 2, count -> beginHash(key, count));
    }

    private void beginHash(byte[] key, long count) throws IOException {
        LongSummaryStatistics times = fieldTimes.stream()
                .filter(time -> time != -1)
                .mapToLong(Long::longValue)
                .summaryStatistics();
        if (times.getCount() == 0) {
            writer.beginHash(key, 0, key.length, count);
            return;
        }
        writer.beginExpiringHash(key, 0, key.length, count, times.getMin());
        for (int i = 0; i < count; i++) {
            long time = fieldTimes.get(i);
            parts.add(3 * i, () -> writer.fieldExpireAt(time));
        }
    }

    @Override
    public void field(byte[] field, byte[] value) {
        field(field, value, -1);
    }

    @Override
    public void field(byte[] field, byte[] value, long expireAtMillis) {
        fieldTimes.add(expireAtMillis);
        part(field);
        part(value);
    }

    @Override
    public void beginZset(byte[] key, RdbMeta meta, int sizeHint) {
        begin(meta, 2, count -> writer.beginZset(key, 0, key.length, count));
    }

    @Override
    public void member(byte[] member, double score) {
        part(member);
        parts.add(() -> writer.score(score));
    }

    @Override
    public void beginStream(byte[] key, RdbMeta meta) {
        beginStream();
        begin(meta, 1, count -> {
            writer.beginStream(key, 0, key.length, streamBlocks());
            writeStream(writer);
        });
    }

    @Override
    public void endValue() throws IOException {
        begin.with(parts.size() / partsPerElement);
        for (Part part : parts) {
            part.write();
        }
        parts.clear();
    }

    @Override
    public void opaque(byte[] key, RdbMeta meta, int type, byte[] payload) throws IOException {
        writer.meta(meta);
        writer.opaque(key, 0, key.length, type, payload, 0, payload.length);
    }

    @Override
    public void end() throws IOException {
        writer.end();
    }

    private void begin(RdbMeta meta, int width, Begin how) {
        partsPerElement = width;
        begin = count -> {
            writer.meta(meta);
            how.with(count);
        };
    }

    private void part(byte[] bytes) {
        parts.add(() -> writer.element(bytes, 0, bytes.length));
    }
}
