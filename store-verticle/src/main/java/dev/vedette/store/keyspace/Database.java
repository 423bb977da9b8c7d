package dev.vedette.store.keyspace;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One database: an extendible hash table of {@link Segment}s.
 *
 * <pre>
 *   directory (2^globalDepth references)         hash = pppp........ssssssss
 *   +-----+-----+-----+-----+                           |            |
 *   | 000 | 001 | 010 | 011 | ...                       |            +-- slot in the segment
 *   +--|--+--|--+--|--+--|--+                           +-- first bits: index in the directory
 *      |     |     +--+--+
 *      v     v        v
 *   segment segment segment (depth 2: two directory entries lead to it)
 * </pre>
 *
 * <p>A full segment splits in two by the next hash bit; when it already uses all bits of the directory, the directory
 * doubles. No step touches more than one segment's entries, so no command ever waits for the whole table to be rehashed.
 * Segments in directory order are in the order of their hash prefixes, which makes a hash prefix a stable cursor for
 * SCAN, the snapshot and the expiry cycle: growth and shrinkage in between neither lose nor (for splits) repeat a key.
 *
 * <p>Keys are given as array, offset and length, so that a lookup makes no garbage.
 */
public final class Database {

    /** A table of fewer keys, or a collection of fewer elements, is in the processor's cache anyway ({@link #warm}). */
    public static final int WARM_FROM = 4096;

    private static final int DEPTH_MAX = 30;
    /** As many keys in each segment are few enough that hardly any of them is split. */
    private static final int EXPECTED_LOAD = Segment.SLOTS_MAX * 3 / 4;

    private static final byte[] NOTHING = new byte[0];

    private final Keyspace keyspace;
    private final int number;
    private int globalDepth;
    private Content content;
    private Segment[] directory;
    private long size;
    private long ttlCount;
    /** Nobody asks for this; it keeps the reading ahead from being optimized away. */
    private int unusedSum;

    private int[] warmPlaces = {};

    /** Names what a database holds, wherever it goes: it moves along when databases are exchanged. */
    static final class Content {
        final OpenCollections open;
        final Cells cells;
        final Defragmentation defragmentation;
        final CollectionPacking packing;
        final DataBytes bytes;
        final PartExpiry partExpiry = new PartExpiry();
        final ExpiryCycle expiryCycle = new ExpiryCycle();
        final Trimming trimming = new Trimming();

        Content(PackableValue.@Nullable Factory collections) {
            open = new OpenCollections(collections);
            cells = new Cells(open);
            defragmentation = new Defragmentation(cells);
            packing = new CollectionPacking(cells, open);
            bytes = new DataBytes(cells, packing);
        }
    }

    Database(Keyspace keyspace, int number) {
        this.keyspace = keyspace;
        this.number = number;
        this.content = new Content(keyspace.collections());
        this.directory = new Segment[] {new Segment(content.cells, 0, Segment.SLOTS_MIN, 0)};
    }

    /** The database's number. */
    public int number() {
        return number;
    }

    /** Number of keys, those whose time has come but which are not yet removed included, as DBSIZE counts. */
    public long size() {
        return size;
    }

    /** Number of keys with a TTL. */
    public long ttlCount() {
        return ttlCount;
    }

    /** About how many bytes the keys and values take. Cheap. */
    public long dataBytes() {
        return content.bytes.get();
    }

    /** The keyspace to which this belongs. */
    public Keyspace keyspace() {
        return keyspace;
    }

    // ------------------------------------------------------------------ reading

    /**
     * Reads where lookups of keys with the first so many of these hashes ({@link KeyHash}) begin, so that all of it is in the
     * processor's cache soon: reading for many keys first, then looking them up, lets their waits for memory overlap; see
     * {@link dev.vedette.store.connection}. Changes nothing.
     */
    public void warmSlots(long[] hashes, int count) {
        int sum = 0;
        // No branch here may depend on what is read: a wrong guess would wait for it.
        for (int i = 0; i < count; i++) {
            sum += segment(hashes[i]).warmSlot(hashes[i]);
        }
        unusedSum += sum;
    }

    /**
     * As {@link #warmSlots}, and then the entries themselves.
     *
     * @param values gets the value of each key that has an object for one, else null; or null
     */
    public void warm(long[] hashes, int count, @Nullable Value @Nullable [] values) {
        if (size() >= WARM_FROM) {
            warmSlots(hashes, count);
        }
        if (warmPlaces.length < count) {
            warmPlaces = new int[hashes.length];
        }
        int packed = 0;
        for (int i = 0; i < count; i++) {
            Segment segment = segment(hashes[i]);
            int slot = segment.likely(hashes[i]);
            int place = slot < 0 ? 0 : segment.place(slot);
            if (place != 0) {
                warmPlaces[packed++] = place;
            }
            if (values != null) {
                values[i] = slot < 0 || place != 0 ? null : segment.object(slot).value;
            }
        }
        // A short loop of its own, so that many reads are under way at once.
        for (int i = 0; i < packed; i++) {
            unusedSum += PackedString.warm(content.cells.address(warmPlaces[i]));
        }
    }

    /** The entry at that key, or null; counts as a use of it. Expired entries are treated as the mode says. */
    public @Nullable Object lookup(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0 || isGone(segment, slot) && hideOrRemove(segment, slot)) {
            return null;
        }
        touch(segment, slot);
        if (isPackedCollection(segment, slot)) {
            open(hash, segment.place(slot), false);
        }
        return shown(segment, slot);
    }

    private boolean isPackedCollection(Segment segment, int slot) {
        int place = segment.place(slot);
        return place != 0 && PackedCollection.isAt(content.cells.address(place));
    }

    /** Opens a packed collection until the next write-back; false when too many are open. */
    private boolean open(long hash, int place, boolean forWrite) {
        OpenCollections.Handle handle = content.open.find(place);
        if (handle == null) {
            if (!content.open.hasRoom()) {
                return false;
            }
            handle = content.open.open(hash, place, content.cells.address(place));
            keyspace.opened(number);
        }
        handle.dirty |= forWrite;
        return true;
    }

    /** See {@link Keyspace#writeBack}. */
    void writeBack() {
        content.packing.writeBack(this);
    }

    /** As {@link #lookup}, without counting as a use. */
    public @Nullable Object peek(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0 || isGone(segment, slot) && hideOrRemove(segment, slot)) {
            return null;
        }
        return shown(segment, slot);
    }

    /** The entry in that slot without what has expired of it; null if nothing is left. */
    private @Nullable Object shown(Segment segment, int slot) {
        return content.partExpiry.isDue(keyspace.nowMillis()) && segment.place(slot) == 0
                ? withoutExpiredParts(segment, slot)
                : segment.entry(slot);
    }

    private @Nullable Entry withoutExpiredParts(Segment segment, int slot) {
        Entry entry = segment.object(slot);
        if (entry.value.partsExpireFrom() > keyspace.nowMillis() || keyspace.expiryMode() == ExpiryMode.IGNORE) {
            return entry;
        }
        if (keyspace.expiryMode() == ExpiryMode.DELETE) {
            return expireParts(segment, slot, Integer.MAX_VALUE) ? entry : null;
        }
        Value rest = entry.value.copy();
        rest.expireParts(keyspace.nowMillis(), Integer.MAX_VALUE);
        return rest.size() == 0 ? null : new Entry(entry.key, rest, entry.expireAtMillis, entry.access);
    }

    /** Removes expired parts of the value in that slot and tells of it; false when that was all of it. */
    boolean expireParts(Segment segment, int slot, int max) {
        keyspace.beforeChange(content, segment);
        Entry entry = segment.object(slot);
        changing(entry);
        List<byte[]> parts = entry.value.expireParts(keyspace.nowMillis(), max);
        boolean emptied = entry.value.size() == 0;
        if (emptied) {
            removeAt(segment, slot);
        } else {
            partsExpireFrom(entry);
        }
        keyspace.listener().partsExpired(this, entry.key, parts, emptied);
        return !emptied;
    }

    /** Notes when parts of the value at that key expire, which has just been said anew. */
    public void partsExpire(byte[] key, int offset, int length) {
        if (peekRaw(key, offset, length) instanceof Entry entry) {
            partsExpireFrom(entry);
        }
    }

    void partsExpireFrom(Entry entry) {
        content.partExpiry.expect(entry.key, entry.value.partsExpireFrom());
    }

    /** The entry at that key even if its time has come; nothing is changed. */
    public @Nullable Object peekRaw(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        return slot < 0 ? null : segment.entry(slot);
    }

    /** As {@link #lookup}, and the entry's value may be changed afterwards: a snapshot in progress takes it first. */
    public @Nullable Object lookupForWrite(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0 || isGone(segment, slot) && hideOrRemove(segment, slot)) {
            return null;
        }
        if (keyspace.expiryMode() == ExpiryMode.DELETE && shown(segment, slot) == null) {
            return null;
        }
        keyspace.beforeChange(content, segment);
        if (segment.place(slot) == 0) {
            changing(segment.object(slot));
        } else if (isPackedCollection(segment, slot) && !open(hash, segment.place(slot), true)) {
            changing(toObject(segment, slot));
        }
        touch(segment, slot);
        return segment.entry(slot);
    }

    /** Leaves the value to those who read it, and goes on with another; its size will be asked anew. */
    private void changing(Entry entry) {
        if (keyspace.isHeld(entry.value) || entry.value.isLent()) {
            keyspace.leave(entry.value, DataBytes.of(entry));
            entry.value = entry.value.successor();
        }
        content.bytes.changing(entry);
    }

    private boolean isGone(Segment segment, int slot) {
        long at = segment.expireAt(slot);
        return at >= 0 && at <= keyspace.nowMillis();
    }

    /** Whether a lookup must answer that there is no such key. */
    private boolean hideOrRemove(Segment segment, int slot) {
        switch (keyspace.expiryMode()) {
            case IGNORE -> {
                return false;
            }
            case HIDE -> {
                return true;
            }
            case DELETE -> {
                keyspace.beforeChange(content, segment);
                expire(segment, slot);
                return true;
            }
        }
        throw new AssertionError();
    }

    /** Removes what is in that slot, whose time has come, and tells of it. */
    void expire(Segment segment, int slot) {
        byte[] key = Entries.key(segment.entry(slot));
        long largeBefore = keyspace.largeLeft();
        removeAt(segment, slot);
        keyspace.listener().expired(this, key, keyspace.largeLeft() != largeBefore);
    }

    private void touch(Segment segment, int slot) {
        if (!keyspace.isCountingUses()) {
            return;
        }
        int before = segment.access(slot);
        int access = Access.used(before, keyspace.nowMillis(), keyspace.isLfu());
        if (access != before) {
            segment.setAccess(slot, access);
        }
    }

    // ------------------------------------------------------------------ writing

    /**
     * Sets a string, replacing whatever is at the key. Canonical integers are kept as integers, long strings as objects,
     * which take the array over where they can ({@link StringValue#of}).
     *
     * @param expireAt wall-clock milliseconds, or -1 for no TTL
     */
    public void setString(
            byte[] key, int keyOffset, int keyLength, byte[] value, int offset, int length, long expireAt) {
        if (length <= Decimals.LENGTH_MAX && Decimals.isInteger(value, offset, length)) {
            setInteger(key, keyOffset, keyLength, Decimals.parse(value, offset, length), expireAt);
            return;
        }
        setString(key, keyOffset, keyLength, value, offset, length, expireAt, 0);
    }

    /** As {@link #setString} for a string that OBJECT ENCODING calls raw whatever its length, as after APPEND. */
    public void setRawString(byte[] key, int keyOffset, int keyLength, byte[] value, long expireAt) {
        setString(key, keyOffset, keyLength, value, 0, value.length, expireAt, PackedString.RAW);
    }

    private void setString(
            byte[] key, int keyOffset, int keyLength, byte[] value, int offset, int length, long expireAt, int flags) {
        long hash = KeyHash.of(key, keyOffset, keyLength);
        Segment segment = segment(hash);
        int slot = findForSet(hash, segment, key, keyOffset, keyLength);
        if (length > Entries.PACKED_VALUE_BYTES_MAX) {
            store(
                    hash,
                    segment,
                    slot,
                    entry(key, keyOffset, keyLength, StringValue.of(value, offset, length), expireAt));
            return;
        }
        PackedString packed = pack(hash, segment, slot, flags, key, keyOffset, keyLength, length, expireAt);
        if (packed == null) {
            byte[] own = Arrays.copyOfRange(value, offset, offset + length);
            StringValue string = new StringValue(own, flags == PackedString.RAW);
            store(hash, segment, slot, entry(key, keyOffset, keyLength, string, expireAt));
            return;
        }
        packed.setValue(value, offset, length);
        tellAdded(slot, packed);
    }

    /**
     * Makes a string ready to be changed in place: made of zero bytes when there is none, at least that long, called raw
     * from now on, as after APPEND, SETRANGE and SETBIT. The TTL stays. Whatever is there must be a string.
     *
     * @return the entry; its bytes ({@link Entries#stringArray}) may be written until this database is asked again, and
     *     {@link Entries#changed} has to be called then
     */
    public Object stringForChange(byte[] key, int keyOffset, int keyLength, int minLength) {
        long hash = KeyHash.of(key, keyOffset, keyLength);
        Segment segment = segment(hash);
        int slot = findForSet(hash, segment, key, keyOffset, keyLength);
        if (slot < 0) {
            return grow(hash, segment, slot, key, keyOffset, keyLength, NOTHING, minLength, -1);
        }
        Object present = segment.entry(slot);
        if (present instanceof Entry object) {
            changing(object);
            ((StringValue) object.value).ensureLength(minLength);
            return object;
        }
        long expireAt = Entries.expireAt(present);
        int place = segment.place(slot);
        if (keyspace.mayOverwrite(segment, content.cells.address(place)) && isRawWith(place, minLength)) {
            return present;
        }
        int access = Entries.access(present);
        byte[] bytes = Entries.stringBytes(present);
        Object grown = grow(hash, segment, slot, key, keyOffset, keyLength, bytes, minLength, expireAt);
        Entries.setAccess(grown, access);
        return grown;
    }

    /** Whether that cell has a raw string that could be made so long where it is. */
    private boolean isRawWith(int place, int minLength) {
        long address = content.cells.address(place);
        long header = PackedString.header(address);
        if ((PackedString.flags(header) & (PackedString.INTEGER | PackedString.RAW)) != PackedString.RAW) {
            return false;
        }
        int length = PackedString.valueLength(header);
        if (length >= minLength) {
            return true;
        }
        long from = PackedString.valueAddress(address, header);
        if (minLength > Entries.PACKED_VALUE_BYTES_MAX || from + minLength > address + content.cells.cellBytes(place)) {
            return false;
        }
        PackedString.clear(from + length, minLength - length);
        PackedString.setValueLength(address, minLength);
        return true;
    }

    /** Puts a raw string in, those bytes and as many zero bytes as are needed to be that long. */
    private Object grow(
            long hash,
            Segment segment,
            int slot,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] bytes,
            int minLength,
            long expireAt) {
        byte[] value = Arrays.copyOf(bytes, Math.max(bytes.length, minLength));
        PackedString packed = value.length > Entries.PACKED_VALUE_BYTES_MAX
                ? null
                : pack(hash, segment, slot, PackedString.RAW, key, keyOffset, keyLength, value.length, expireAt);
        if (packed == null) {
            Entry entry = entry(key, keyOffset, keyLength, new StringValue(value, true), expireAt);
            store(hash, segment, slot, entry);
            return entry;
        }
        packed.setValue(value, 0, value.length);
        tellAdded(slot, packed);
        return packed;
    }

    /**
     * Changes the integer of an entry that a lookup for writing has just answered, in place.
     *
     * @return false when that cannot be, because it is no integer or a snapshot needs it as it is
     */
    public boolean replaceInteger(Object entry, long value) {
        if (!Entries.isInteger(entry)) {
            return false;
        }
        long address = ((PackedString) entry).address();
        if (keyspace.isSnapshotActive() && !keyspace.mayOverwrite(segment(Entries.hash(entry)), address)) {
            return false;
        }
        PackedString.setInteger(address, value);
        return true;
    }

    /** Sets an integer, replacing whatever is at the key. */
    public void setInteger(byte[] key, int keyOffset, int keyLength, long value, long expireAt) {
        long hash = KeyHash.of(key, keyOffset, keyLength);
        Segment segment = segment(hash);
        int slot = findForSet(hash, segment, key, keyOffset, keyLength);
        PackedString packed =
                pack(hash, segment, slot, PackedString.INTEGER, key, keyOffset, keyLength, Long.BYTES, expireAt);
        if (packed == null) {
            StringValue text = new StringValue(Decimals.bytes(value));
            store(hash, segment, slot, entry(key, keyOffset, keyLength, text, expireAt));
            return;
        }
        PackedString.setInteger(packed.address(), value);
        tellAdded(slot, packed);
    }

    /** Puts a value object at the key, replacing whatever is there. It may be filled until {@link Keyspace#writeBack}. */
    public void put(byte[] key, int keyOffset, int keyLength, Value value, long expireAt) {
        long hash = KeyHash.of(key, keyOffset, keyLength);
        Segment segment = segment(hash);
        int slot = findForSet(hash, segment, key, keyOffset, keyLength);
        if (value instanceof PackableValue collection) {
            collection.detach();
            int flags = PackedCollection.flags(collection);
            int length = PackedCollection.length(collection);
            PackedString packed = content.open.hasRoom()
                    ? pack(hash, segment, slot, flags, key, keyOffset, keyLength, length, expireAt)
                    : null;
            if (packed != null) {
                content.open.openNew(hash, packed.place(), collection);
                keyspace.opened(number);
                tellStored(slot, packed);
                return;
            }
        }
        store(hash, segment, slot, entry(key, keyOffset, keyLength, value, expireAt));
    }

    /**
     * Puts an entry that is somewhere else under another key and time (RENAME, MOVE; COPY of a packed string). An object's
     * value is the same one: if there shall be two, copy it; else remove the entry from where it was.
     */
    public void putEntry(byte[] key, int keyOffset, int keyLength, Object entry, long expireAt) {
        int access = Entries.access(entry);
        if (entry instanceof PackedString packed && packed.isCollection()) {
            put(key, keyOffset, keyLength, packed.collection().copy(), expireAt);
            setAccess(key, keyOffset, keyLength, access);
            return;
        }
        long hash = KeyHash.of(key, keyOffset, keyLength);
        Segment segment = segment(hash);
        int slot = findForSet(hash, segment, key, keyOffset, keyLength);
        if (entry instanceof Entry object) {
            Entry moved = entry(key, keyOffset, keyLength, object.value, expireAt);
            store(hash, segment, slot, moved);
            moved.access = access;
            return;
        }
        long from = ((PackedString) entry).address();
        long header = PackedString.header(from);
        int flags = PackedString.flags(header) & ~(PackedString.TTL | PackedString.UNSEEN);
        int length = PackedString.valueLength(header);
        PackedString packed = pack(hash, segment, slot, flags, key, keyOffset, keyLength, length, expireAt);
        if (packed == null) {
            Entry moved = entry(key, keyOffset, keyLength, ((PackedString) entry).unpacked().value, expireAt);
            store(hash, segment, slot, moved);
            moved.access = access;
            return;
        }
        long to = packed.address();
        PackedString.copy(
                PackedString.valueAddress(from, header),
                PackedString.valueAddress(to, PackedString.header(to)),
                length);
        PackedString.setAccess(to, access);
        tellAdded(slot, packed);
    }

    private static Entry entry(byte[] key, int keyOffset, int keyLength, Value value, long expireAt) {
        return new Entry(Arrays.copyOfRange(key, keyOffset, keyOffset + keyLength), value, expireAt, 0);
    }

    private int findForSet(long hash, Segment segment, byte[] key, int offset, int length) {
        keyspace.beforeChange(content, segment);
        int slot = segment.find(hash, key, offset, length);
        if (slot >= 0 && isGone(segment, slot) && keyspace.expiryMode() == ExpiryMode.DELETE) {
            expire(segment, slot);
            return -1;
        }
        return slot;
    }

    // What follows puts entries into slots, in three steps: admit, the slot's content, tellAdded.

    /**
     * A packed string in the place of whatever is in the slot (none: -1), its value's bytes still to be written. Null, and
     * nothing done, if it cannot be one.
     */
    private @Nullable PackedString pack(
            long hash,
            Segment found,
            int slot,
            int flags,
            byte[] key,
            int keyOffset,
            int keyLength,
            int valueLength,
            long expireAt) {
        Cells cells = content.cells;
        int size = PackedString.size(flags, keyLength, valueLength, expireAt >= 0);
        int present = slot < 0 ? 0 : found.place(slot);
        boolean stays =
                present != 0 && cells.suits(present, size) && keyspace.mayOverwrite(found, cells.address(present));
        int place = stays ? present : cells.allocate(size);
        if (place == 0) {
            return null;
        }
        int access = freshAccess(found, slot);
        Segment segment = admit(hash, found, slot, expireAt);
        if (stays) {
            leaveCell(place);
        }
        PackedString.write(cells.address(place), flags, access, key, keyOffset, keyLength, valueLength, expireAt);
        if (place != present) {
            if (slot >= 0) {
                letGo(segment, slot);
            }
            segment.setPlace(slot >= 0 ? slot : segment.claim(hash), place);
        }
        markUnseen(segment, place);
        return cells.view(place);
    }

    /** What is in the cell has come just now, to a segment that all snapshots in progress have seen. */
    void markUnseen(Segment segment, int place) {
        if (keyspace.isSnapshotActive()) {
            PackedString.setUnseen(content.cells.address(place));
            segment.hasUnseen = true;
        }
    }

    private void store(long hash, Segment found, int slot, Entry entry) {
        entry.access = freshAccess(found, slot);
        Segment segment = admit(hash, found, slot, entry.expireAtMillis);
        if (slot >= 0) {
            letGo(segment, slot);
        }
        segment.setObject(slot >= 0 ? slot : segment.claim(hash), entry);
        content.bytes.added(entry);
        partsExpireFrom(entry);
        tellStored(slot, entry);
    }

    private void tellStored(int slot, Object entry) {
        if (slot >= 0) {
            keyspace.listener().replaced(this, entry);
        }
        tellAdded(slot, entry);
    }

    /** How often a key is used does not begin anew with each value. */
    private int freshAccess(Segment segment, int slot) {
        return keyspace.isLfu() && slot >= 0
                ? Access.used(segment.access(slot), keyspace.nowMillis(), true)
                : Access.fresh(keyspace.nowMillis(), keyspace.isLfu());
    }

    /** Counts the entry that comes, with such a time, and the one that it replaces; makes room. Answers its segment. */
    private Segment admit(long hash, Segment found, int slot, long expireAt) {
        Segment segment = found;
        if (slot >= 0) {
            if (segment.expireAt(slot) >= 0) {
                ttlCount--;
            }
        } else {
            // A listener that ran in between may have changed the table: look the segment up again.
            segment = segment(hash);
            while (segment.isFull()) {
                if (segment.canGrow()) {
                    segment.grow();
                } else {
                    split(hash, segment);
                    segment = segment(hash);
                }
            }
            size++;
        }
        if (expireAt >= 0) {
            ttlCount++;
            segment.expireAtLeast = Math.min(segment.expireAtLeast, expireAt);
        }
        return segment;
    }

    private void letGo(Segment segment, int slot) {
        int place = segment.place(slot);
        if (place != 0) {
            leaveCell(place);
            keyspace.free(content.cells, segment, place);
        } else {
            Entry entry = segment.object(slot);
            keyspace.leaveKey(entry);
            content.bytes.removed(entry);
        }
    }

    /** The value in that cell is about to leave its key. */
    private void leaveCell(int place) {
        long address = content.cells.address(place);
        if (PackedCollection.isAt(address)) {
            if (content.open.find(place) != null || PackedCollection.elements(address) > Keyspace.FREED_AT_ONCE_MAX) {
                keyspace.countIfLarge(content.open.value(place, address));
            }
            content.open.moved(place, 0);
        }
    }

    private void tellAdded(int slot, Object entry) {
        if (slot < 0) {
            keyspace.listener().added(this, entry);
        }
    }

    /**
     * Sets or removes (-1) the time of an existing key.
     *
     * @return false when there is no such key
     */
    public boolean setExpireAt(byte[] key, int offset, int length, long expireAt) {
        long hash = KeyHash.of(key, offset, length);
        Segment segment = segment(hash);
        keyspace.beforeChange(content, segment);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0) {
            return false;
        }
        boolean had = segment.expireAt(slot) >= 0;
        if (segment.place(slot) == 0) {
            segment.object(slot).expireAtMillis = expireAt;
            content.bytes.changing(segment.object(slot));
        } else {
            setExpireAt(segment, slot, had, expireAt);
        }
        if (had) {
            ttlCount--;
        }
        if (expireAt >= 0) {
            ttlCount++;
            segment.expireAtLeast = Math.min(segment.expireAtLeast, expireAt);
        }
        return true;
    }

    private void setExpireAt(Segment segment, int slot, boolean had, long expireAt) {
        Cells cells = content.cells;
        int place = segment.place(slot);
        long address = cells.address(place);
        boolean has = expireAt >= 0;
        if (!had && !has) {
            return;
        }
        int size = PackedString.size(address) + (had == has ? 0 : had ? -8 : 8);
        if (cells.suits(place, size) && keyspace.mayOverwrite(segment, address)) {
            PackedString.writeWithExpiry(address, address, expireAt);
            return;
        }
        int other = cells.allocate(size);
        if (other == 0) {
            toObject(segment, slot).expireAtMillis = expireAt;
            return;
        }
        PackedString.writeWithExpiry(address, cells.address(other), expireAt);
        segment.setPlace(slot, other);
        content.open.moved(place, other);
        markUnseen(segment, other);
        keyspace.free(cells, segment, place);
    }

    /** Replaces the packed entry in that slot by an object with the same content. Snapshots must have seen the segment. */
    Entry toObject(Segment segment, int slot) {
        int place = segment.place(slot);
        Entry entry = content.cells.view(place).unpacked();
        segment.setObject(slot, entry);
        content.open.moved(place, 0);
        keyspace.free(content.cells, segment, place);
        content.packing.offer(entry);
        content.bytes.added(entry);
        partsExpireFrom(entry);
        return entry;
    }

    /** Sets the 24 bits of LRU or LFU data of a key ({@link Access}), if it is there. No change of data. */
    public void setAccess(byte[] key, int offset, int length, int access) {
        long hash = KeyHash.of(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot >= 0) {
            segment.setAccess(slot, access);
        }
    }

    /** Removes the key whatever its time; false when it is not there. */
    public boolean remove(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0) {
            return false;
        }
        removeFound(segment, slot);
        return true;
    }

    /** As {@link #remove} of a key that is there; an entry whose time has come is treated as the mode says. */
    public boolean removeLive(byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0) {
            return false;
        }
        if (isGone(segment, slot) && keyspace.expiryMode() == ExpiryMode.DELETE) {
            hideOrRemove(segment, slot);
            return false;
        }
        removeFound(segment, slot);
        return true;
    }

    private void removeFound(Segment segment, int slot) {
        keyspace.beforeChange(content, segment);
        removeAt(segment, slot);
        segment.shrinkIfSparse();
    }

    private void removeAt(Segment segment, int slot) {
        if (segment.expireAt(slot) >= 0) {
            ttlCount--;
        }
        letGo(segment, slot);
        segment.removeAt(slot);
        size--;
    }

    /** Removes everything. Nothing is walked. */
    public void clear() {
        clear(keyspace);
    }

    /** As the other one, where it is that keyspace whose snapshots may have to show what is here. */
    void clear(Keyspace shownBy) {
        shownBy.giveUp(content, directory);
        content = new Content(keyspace.collections());
        directory = new Segment[] {new Segment(content.cells, 0, Segment.SLOTS_MIN, keyspace.snapshotNumber())};
        globalDepth = 0;
        size = 0;
        ttlCount = 0;
    }

    void exchangeContent(Database other) {
        Content otherContent = other.content;
        Segment[] otherDirectory = other.directory;
        int otherDepth = other.globalDepth;
        long otherSize = other.size;
        long otherTtlCount = other.ttlCount;
        other.content = content;
        other.directory = directory;
        other.globalDepth = globalDepth;
        other.size = size;
        other.ttlCount = ttlCount;
        content = otherContent;
        directory = otherDirectory;
        globalDepth = otherDepth;
        size = otherSize;
        ttlCount = otherTtlCount;
    }

    // ------------------------------------------------------------------ table

    /** Makes room for that many keys at once, if there are none yet; there may be more or fewer in the end. */
    public void expect(long keys) {
        int depth = 0;
        while (keys >>> depth > EXPECTED_LOAD) {
            depth++;
        }
        if (size > 0 || depth == 0) {
            return;
        }
        globalDepth = depth;
        directory = new Segment[1 << depth];
        Arrays.setAll(
                directory, i -> new Segment(content.cells, globalDepth, Segment.SLOTS_MAX, keyspace.snapshotNumber()));
    }

    Content content() {
        return content;
    }

    Segment[] directory() {
        return directory;
    }

    Segment segment(long hash) {
        return directory[index(hash)];
    }

    private int index(long hash) {
        return HashDirectory.index(hash, globalDepth);
    }

    private void split(long hash, Segment full) {
        if (full.depth == globalDepth) {
            directory = HashDirectory.doubled(directory, DEPTH_MAX);
            globalDepth++;
        }
        Segment.Halves halves = full.split();
        int span = 1 << (globalDepth - full.depth);
        int first = index(hash) & -span;
        Arrays.fill(directory, first, first + span / 2, halves.low());
        Arrays.fill(directory, first + span / 2, first + span, halves.high());
    }

    /** Bytes of the table itself, without keys and values. */
    public long tableBytes() {
        long bytes = 16 + 4L * directory.length;
        for (Segment segment : SegmentWalks.segments(directory, globalDepth)) {
            bytes += segment.tableBytes();
        }
        return bytes;
    }

    /** What DEBUG HTSTATS tells of the table. */
    public String describeTable() {
        long segments = 0;
        long slots = 0;
        for (Segment segment : SegmentWalks.segments(directory, globalDepth)) {
            segments++;
            slots += segment.slotCount();
        }
        return "[Dictionary HT]\n table size: " + slots + "\n number of elements: " + size + "\n segments: " + segments
                + "\n directory size: " + directory.length + "\n[Expires HT]\n number of elements: " + ttlCount + "\n";
    }

    // ------------------------------------------------------------------ memory

    /** See {@link Keyspace#defragment}. */
    boolean defragment(long deadlineNanos) {
        return content.packing.packWaiting(this, deadlineNanos)
                || content.defragmentation.run(this::move, deadlineNanos);
    }

    private void move(int place) {
        Cells cells = content.cells;
        long from = cells.address(place);
        long hash = cells.hash(place);
        Segment segment = segment(hash);
        int slot = segment.slotOf(hash, place);
        int size = PackedString.size(from);
        int to = cells.allocate(size);
        if (to != 0) {
            PackedString.copy(from, cells.address(to), size);
            segment.setPlace(slot, to);
            cells.free(place);
        } else {
            toObject(segment, slot);
        }
    }

    /** For tests; see {@link Cells#contradiction}. */
    @Nullable
    String contradiction() {
        return content.cells.contradiction();
    }

    long cellBytes() {
        return content.cells.bytes();
    }

    long freeCellBytes() {
        return content.cells.gapBytes();
    }

    // ------------------------------------------------------------------ walking

    /** Shows every entry to {@code action}, in no order, expired ones included; the action must not change the table. */
    public void forEach(Consumer<Object> action) {
        SegmentWalks.forEach(directory, globalDepth, action);
    }

    /**
     * One step of SCAN: shows about {@code count} entries (expired ones included) and answers the next cursor, 0 at the
     * end. An entry that is there from the first step to the last is shown at least once.
     *
     * @param cursor 0 at first, then what the step before answered; any other value is harmless
     */
    public long scan(long cursor, long count, Consumer<Object> action) {
        return SegmentWalks.scan(directory, globalDepth, cursor, count, action);
    }

    /** An entry chosen at random, or null when there is none. May be expired. */
    public @Nullable Object random() {
        return size == 0 ? null : SegmentWalks.random(directory);
    }

    /**
     * Shows up to {@code count} entries that stand together somewhere, chosen by {@code random}: fewer only when there are
     * fewer. May be expired. The action must not change the table.
     *
     * @param onlyWithTtl whether entries without a time to expire are passed over, and so may be those that have all the
     *     time there is ({@link Long#MAX_VALUE})
     * @return false when nothing was shown
     */
    public boolean sample(Random random, int count, boolean onlyWithTtl, Consumer<Object> action) {
        long wanted = Math.min(count, onlyWithTtl ? ttlCount : size);
        return wanted > 0 && SegmentWalks.sample(directory, globalDepth, random, wanted, onlyWithTtl, action) > 0;
    }

    /**
     * Shows segments to the snapshots in progress from that place on until {@code deadlineNanos} ({@link
     * System#nanoTime}).
     *
     * @param cursor 0 at first, then what the call before answered
     * @return the next cursor, 0 when every segment of this database has been visited
     */
    long walkSnapshot(long cursor, long deadlineNanos) {
        long from = cursor << SegmentWalks.CURSOR_SHIFT;
        do {
            Segment segment = segment(from);
            keyspace.beforeChange(content, segment);
            from = segment.nextPrefix(from);
        } while (from != 0 && System.nanoTime() - deadlineNanos < 0);
        return from >>> SegmentWalks.CURSOR_SHIFT;
    }

    /**
     * Removes entries and parts of them whose time has come, from where the last call stopped, until the whole directory has been passed or
     * the deadline ({@link System#nanoTime}) is over. Segments without due entries cost one comparison.
     *
     * @return true when a whole round was finished
     */
    public boolean expireDue(long deadlineNanos) {
        return content.expiryCycle.run(this, deadlineNanos);
    }
}
