package dev.vedette.keyspace;

import dev.vedette.wire.resp.HashSlot;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One logical database: looks up, stores and removes the entries of a {@link KeyTable}, and keeps snapshots, memory
 * accounting and the keyspace listener consistent with them. {@link StringWrites} and {@link Expiry} build on it.
 *
 * <p>Keys are passed as array, offset and length so that lookups do not allocate.
 */
public final class Database {

    /** Minimum size of a table or collection for prefetching ({@link #prefetch}). Smaller ones stay in the CPU cache. */
    public static final int PREFETCH_SIZE_MIN = 4096;

    private final Keyspace keyspace;
    private final int number;
    private Content content;
    private KeyTable table;
    private final boolean bySlot;
    private BitSet hiddenSlots = new BitSet();
    private @Nullable KeyObserver observer;

    /** A database's storage. Its identity follows the data when databases are swapped. */
    static final class Content {
        final OpenCollections open;
        final Cells cells;
        final BlobHeap blobs;
        final Defragmentation defragmentation;
        final CollectionPacking packing;
        final DataBytes bytes;
        final FieldExpiry fieldExpiry = new FieldExpiry();
        final FeatureIndex features = new FeatureIndex();
        final ModuleKeys moduleKeys = new ModuleKeys();
        final ExpiryCycle expiryCycle = new ExpiryCycle();
        final CapacityTrimming trimming = new CapacityTrimming();

        Content(Keyspace keyspace) {
            blobs = keyspace.blobs();
            open = new OpenCollections(keyspace.collections());
            cells = new Cells(open);
            defragmentation = new Defragmentation(cells);
            packing = new CollectionPacking(cells, open);
            bytes = new DataBytes(cells, packing, blobs);
        }

        /** Frees all keys and values. */
        void close(KeyTable table) {
            cells.close();
            blobs.flush(table);
        }
    }

    Database(Keyspace keyspace, int number) {
        this.keyspace = keyspace;
        this.number = number;
        this.content = new Content(keyspace);
        this.bySlot = keyspace.isBySlot();
        this.table = bySlot ? new SlotTable(content.cells) : new SingleTable(content.cells, 0);
    }

    /** Returns the database index, as used by SELECT. */
    public int number() {
        return number;
    }

    /** Returns the number of keys. Like DBSIZE, it includes expired keys that have not been removed yet. */
    public long size() {
        return table.size();
    }

    /** Like {@link #size}, without the keys of hidden slots. */
    public long visibleSize() {
        return table.visibleSize();
    }

    /** Like {@link #ttlCount}, without the keys of hidden slots. */
    public long visibleTtlCount() {
        return table.visibleTtlCount();
    }

    /** Returns the number of keys with a TTL. */
    public long ttlCount() {
        return table.ttlCount();
    }

    /** Returns the approximate memory used by keys and values, without scanning them. */
    public long dataBytes() {
        return content.bytes.get();
    }

    public Keyspace keyspace() {
        return keyspace;
    }

    // ------------------------------------------------------------------ observer

    /** Sets the observer, or none. It stays with this database number when the content is swapped or replaced. */
    public void setObserver(@Nullable KeyObserver next) {
        observer = next;
    }

    /** Must be called before the slot's key, value or TTL changes. */
    void observeChange(Segment segment, int slot) {
        if (observer != null) {
            notifyObserver(observer, segment, slot);
        }
    }

    private void notifyObserver(KeyObserver to, Segment segment, int slot) {
        int cellId = segment.cellId(slot);
        if (cellId == 0) {
            if (to.observes(segment.object(slot).value.type())) {
                to.beforeChange(segment.object(slot));
            }
        } else if (to.observes(PackedCollection.type(content.cells.address(cellId)))) {
            // A view from the cells could overwrite one that the running command still uses.
            PackedString view = new PackedString(content.open::value);
            view.pointAt(content.cells.address(cellId), cellId);
            to.beforeChange(view);
        }
    }

    private void observeStore(byte[] key, int offset, int length, Value value) {
        if (observer != null && observer.observes(value.type())) {
            observer.beforeStore(key, offset, length);
        }
    }

    void observeReplacement() {
        if (observer != null) {
            observer.beforeReplacement();
        }
    }

    // ------------------------------------------------------------------ reading

    /**
     * Returns the key's entry, or null, and updates its LRU/LFU data. {@link ExpiryMode} decides how an expired key is
     * handled.
     */
    public @Nullable Object lookup(byte[] key, int offset, int length) {
        long hash = hash(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0 || Expiry.hideOrRemove(this, segment, slot)) {
            return null;
        }
        touch(segment, slot);
        if (isPackedCollection(segment, slot)) {
            open(hash, segment.cellId(slot), false);
        }
        return Expiry.liveEntry(this, segment, slot);
    }

    private boolean isPackedCollection(Segment segment, int slot) {
        int cellId = segment.cellId(slot);
        return cellId != 0 && PackedCollection.isAt(content.cells.address(cellId));
    }

    /** Opens a packed collection until the next write-back. Returns false if too many are already open. */
    private boolean open(long hash, int cellId, boolean forWrite) {
        OpenCollections.Handle handle = content.open.find(cellId);
        if (handle == null) {
            if (!content.open.hasRoom()) {
                return false;
            }
            handle = content.open.open(hash, cellId, content.cells.address(cellId));
            keyspace.opened(number);
        }
        handle.dirty |= forWrite;
        return true;
    }

    /** See {@link Keyspace#writeBack}. */
    void writeBack() {
        content.packing.writeBack(this);
    }

    /** Like {@link #lookup}, but does not update LRU/LFU data. */
    public @Nullable Object peek(byte[] key, int offset, int length) {
        long hash = hash(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0 || Expiry.hideOrRemove(this, segment, slot)) {
            return null;
        }
        return Expiry.liveEntry(this, segment, slot);
    }

    /**
     * Returns true for a live key with expired hash fields that can be left to active expiry. After a test has advanced the clock
     * none can, because the test expects the effect at once.
     */
    public boolean hasDeferrableFields(byte[] key, int offset, int length) {
        long now = keyspace.nowMillis();
        if (!content.fieldExpiry.mayBeDue(now)
                || keyspace.expiryMode() == ExpiryMode.IGNORE
                || keyspace.clockOffsetMillis() != 0) {
            return false;
        }
        long hash = hash(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        return slot >= 0 && segment.hasExpiredFields(slot, now) && !Expiry.isExpired(this, segment, slot);
    }

    /** Announces and propagates that the caller has removed an expired hash field. Removes the key if that was the last one. */
    public void fieldExpired(byte[] key, byte[] field, boolean emptied) {
        if (emptied) {
            remove(key, 0, key.length);
        }
        keyspace.listener().fieldsExpired(this, key, List.of(field), emptied);
    }

    /** Returns the key's entry even if it has expired, or null. Has no side effects. */
    public @Nullable Object peekRaw(byte[] key, int offset, int length) {
        long hash = hash(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        return slot < 0 ? null : segment.entry(slot);
    }

    /** Like {@link #lookup}, but the caller may modify the value. Active snapshots capture the old value first. */
    public @Nullable Object lookupForWrite(byte[] key, int offset, int length) {
        long hash = hash(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0 || Expiry.hideOrRemove(this, segment, slot)) {
            return null;
        }
        if (keyspace.expiryMode() == ExpiryMode.DELETE && Expiry.liveEntry(this, segment, slot) == null) {
            return null;
        }
        prepareForWrite(hash, segment, slot);
        touch(segment, slot);
        return segment.entry(slot);
    }

    /** Notifies snapshots and the observer, and makes the slot's value writable. */
    void prepareForWrite(long hash, Segment segment, int slot) {
        keyspace.beforeChange(content, segment);
        observeChange(segment, slot);
        if (isPackedCollection(segment, slot) && !open(hash, segment.cellId(slot), true)) {
            toObject(segment, slot);
        }
        if (segment.cellId(slot) == 0) {
            prepareForWrite(segment.object(slot));
            content.fieldExpiry.beforeWrite(this, segment, slot);
        }
    }

    /**
     * Prepares a heap entry for modification: copies the value if a snapshot or a pending reply references it, and
     * marks its size as dirty.
     */
    void prepareForWrite(Entry entry) {
        if (keyspace.isHeld(entry.value) || entry.value.isLent()) {
            keyspace.countCopyOnWrite(entry.value, DataBytes.of(entry));
            entry.value = entry.value.handOver();
        }
        content.bytes.markDirty(entry);
    }

    private void touch(Segment segment, int slot) {
        if (!keyspace.isCountingUses()) {
            return;
        }
        int before = segment.access(slot);
        int access = Access.used(before, keyspace);
        if (access != before) {
            segment.setAccess(slot, access);
        }
    }

    // ------------------------------------------------------------------ writing

    /**
     * Sets a string, replacing any existing value. A canonical integer is stored as an integer. The bytes are copied.
     *
     * @param expireAt Unix time in milliseconds, or -1 for no TTL
     */
    public void setString(
            byte[] key, int keyOffset, int keyLength, byte[] value, int offset, int length, long expireAt) {
        StringWrites.set(this, key, keyOffset, keyLength, value, offset, length, expireAt);
    }

    /** Like {@link #setString}, but OBJECT ENCODING reports "raw" regardless of length, as it does after APPEND. */
    public void setRawString(byte[] key, int keyOffset, int keyLength, byte[] value, long expireAt) {
        StringWrites.setRaw(this, key, keyOffset, keyLength, value, expireAt);
    }

    /**
     * Prepares a string for in-place modification by APPEND, SETRANGE or SETBIT. Creates the string if it is missing,
     * pads it with zero bytes to {@code minLength}, marks its encoding as raw and keeps its TTL. An existing value must
     * be a string.
     *
     * @return the entry, which the caller may pass to {@link Entries#writeString} before the next call to this database
     */
    public Object stringForChange(byte[] key, int keyOffset, int keyLength, int minLength) {
        return StringWrites.forChange(this, key, keyOffset, keyLength, minLength);
    }

    /**
     * Overwrites an integer in place. The entry must come from the latest {@link #lookupForWrite}.
     *
     * @return false if the entry is not a packed integer or a snapshot still needs its old value
     */
    public boolean replaceInteger(Object entry, long value) {
        return StringWrites.replaceInteger(this, entry, value);
    }

    /** Sets an integer, replacing any existing value. */
    public void setInteger(byte[] key, int keyOffset, int keyLength, long value, long expireAt) {
        StringWrites.setInteger(this, key, keyOffset, keyLength, value, expireAt);
    }

    /**
     * Stores a value, replacing any existing one. The caller may keep modifying it until {@link Keyspace#writeBack}.
     */
    public void put(byte[] key, int keyOffset, int keyLength, Value value, long expireAt) {
        long hash = hash(key, keyOffset, keyLength);
        Segment segment = segment(hash);
        int slot = findForSet(hash, segment, key, keyOffset, keyLength);
        observeStore(key, keyOffset, keyLength, value);
        if (value instanceof PackableValue collection) {
            collection.detach();
            int flags = PackedCollection.flags(collection);
            int length = PackedCollection.length(collection);
            PackedString packed = content.open.hasRoom()
                    ? pack(hash, segment, slot, flags, key, keyOffset, keyLength, length, expireAt)
                    : null;
            if (packed != null) {
                content.open.openNew(hash, packed.cellId(), collection);
                keyspace.opened(number);
                if (value.nextFieldExpiryMillis() != Long.MAX_VALUE) {
                    scheduleFieldExpiry(key, keyOffset, keyLength);
                }
                notifyStored(slot, packed);
                return;
            }
        }
        store(hash, segment, slot, entry(key, keyOffset, keyLength, value, expireAt));
    }

    /**
     * Stores an existing entry under another key and expiry time (RENAME, MOVE, or COPY of a packed string). A heap
     * value is shared, not copied, so the caller must remove the source entry.
     */
    public void putEntry(byte[] key, int keyOffset, int keyLength, Object entry, long expireAt) {
        int access = Entries.access(entry);
        if (entry instanceof PackedString packed && packed.isCollection()) {
            put(key, keyOffset, keyLength, packed.collection().copy(), expireAt);
            setAccess(key, keyOffset, keyLength, access);
            return;
        }
        long hash = hash(key, keyOffset, keyLength);
        Segment segment = segment(hash);
        int slot = findForSet(hash, segment, key, keyOffset, keyLength);
        if (entry instanceof Entry object) {
            observeStore(key, keyOffset, keyLength, object.value);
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
        notifyAdded(slot, packed);
    }

    static Entry entry(byte[] key, int keyOffset, int keyLength, Value value, long expireAt) {
        return new Entry(Arrays.copyOfRange(key, keyOffset, keyOffset + keyLength), value, expireAt, 0);
    }

    int findForSet(long hash, Segment segment, byte[] key, int offset, int length) {
        keyspace.beforeChange(content, segment);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0) {
            return slot;
        }
        if (Expiry.isExpired(this, segment, slot) && keyspace.expiryMode() == ExpiryMode.DELETE) {
            Expiry.expire(this, segment, slot);
            return -1;
        }
        observeChange(segment, slot);
        return slot;
    }

    // The methods below store an entry in three steps: admit it, write the slot, notify the listener.

    /**
     * Stores a packed entry in the slot (-1 for a new key), leaving the value bytes for the caller to write. Returns
     * null and changes nothing if no cell is available.
     */
    @Nullable
    PackedString pack(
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
        int present = slot < 0 ? 0 : found.cellId(slot);
        boolean stays = present != 0
                && cells.hasSizeClassOf(present, size)
                && keyspace.mayOverwrite(found, cells.address(present));
        int cellId = stays ? present : cells.allocate(size);
        if (cellId == 0) {
            return null;
        }
        int access = freshAccess(found, slot);
        Segment segment = table.admit(hash, found, slot, expireAt);
        if (stays) {
            beforeCellRemoval(cellId);
        }
        PackedString.write(cells.address(cellId), flags, access, key, keyOffset, keyLength, valueLength, expireAt);
        if (cellId != present) {
            if (slot >= 0) {
                release(segment, slot);
            }
            segment.setCellId(slot >= 0 ? slot : segment.claim(hash), cellId);
        }
        markUnseen(segment, cellId);
        return cells.view(cellId);
    }

    /** Marks a newly written cell as invisible to active snapshots. They must all have visited the segment already. */
    void markUnseen(Segment segment, int cellId) {
        if (keyspace.isSnapshotActive()) {
            PackedString.setUnseen(content.cells.address(cellId));
            segment.hasUnseen = true;
        }
    }

    void store(long hash, Segment found, int slot, Entry entry) {
        entry.access = freshAccess(found, slot);
        Segment segment = table.admit(hash, found, slot, entry.expireAtMillis);
        if (slot >= 0) {
            release(segment, slot);
        }
        int target = slot >= 0 ? slot : segment.claim(hash);
        segment.setObject(target, entry);
        content.bytes.added(entry);
        content.fieldExpiry.update(this, segment, target);
        content.features.add(this, entry);
        content.moduleKeys.added(entry);
        notifyStored(slot, entry);
    }

    /** Like {@link #store}, after the value of the slot's heap entry has been overwritten in place. */
    void storedInPlace(long hash, Segment segment, int slot, long expireAt) {
        Entry entry = segment.object(slot);
        entry.access = freshAccess(segment, slot);
        table.admit(hash, segment, slot, expireAt);
        entry.expireAtMillis = expireAt;
        content.bytes.markDirty(entry);
        notifyStored(slot, entry);
    }

    private void notifyStored(int slot, Object entry) {
        if (slot >= 0) {
            keyspace.listener().replaced(this, entry);
        }
        notifyAdded(slot, entry);
    }

    /** Returns the access bits for a new value. Under LFU, an overwritten key keeps its counter. */
    private int freshAccess(Segment segment, int slot) {
        return keyspace.isLfu() && slot >= 0
                ? Access.used(segment.access(slot), keyspace)
                : Access.fresh(keyspace.nowMillis(), keyspace.isLfu());
    }

    private void release(Segment segment, int slot) {
        int cellId = segment.cellId(slot);
        if (cellId != 0) {
            beforeCellRemoval(cellId);
            keyspace.free(content.cells, segment, cellId);
        } else {
            Entry entry = segment.object(slot);
            keyspace.valueRemoved(entry);
            content.bytes.removed(entry);
            content.moduleKeys.removed(entry);
        }
    }

    /** Updates lazy-free statistics and open handles before the cell's value is removed or overwritten. */
    private void beforeCellRemoval(int cellId) {
        long address = content.cells.address(cellId);
        if (PackedCollection.isAt(address)) {
            if (content.open.find(cellId) != null
                    || PackedCollection.elements(address) > Keyspace.LAZY_FREE_THRESHOLD) {
                keyspace.countIfLarge(content.open.value(cellId, address));
            }
            content.open.moved(cellId, 0);
        }
    }

    void notifyAdded(int slot, Object entry) {
        if (slot < 0) {
            keyspace.listener().added(this, entry);
        }
    }

    /** Converts the slot's packed entry to a heap entry. Active snapshots must have visited the segment already. */
    Entry toObject(Segment segment, int slot) {
        int cellId = segment.cellId(slot);
        Entry entry = content.cells.view(cellId).unpacked();
        segment.setObject(slot, entry);
        content.open.moved(cellId, 0);
        keyspace.free(content.cells, segment, cellId);
        content.packing.offer(entry);
        content.bytes.added(entry);
        content.fieldExpiry.update(this, segment, slot);
        content.features.add(this, entry);
        return entry;
    }

    /** Sets the key's LRU/LFU bits ({@link Access}) if the key exists. This does not count as a write. */
    public void setAccess(byte[] key, int offset, int length, int access) {
        long hash = hash(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot >= 0) {
            segment.setAccess(slot, access);
        }
    }

    /** Removes the key even if it has expired. Returns false if it does not exist. */
    public boolean remove(byte[] key, int offset, int length) {
        long hash = hash(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0) {
            return false;
        }
        removeFound(segment, slot);
        return true;
    }

    /**
     * Like {@link #remove}, but under {@link ExpiryMode#DELETE} an expired key is handled as an expiry and false is
     * returned.
     */
    public boolean removeLive(byte[] key, int offset, int length) {
        long hash = hash(key, offset, length);
        Segment segment = segment(hash);
        int slot = segment.find(hash, key, offset, length);
        if (slot < 0 || keyspace.expiryMode() == ExpiryMode.DELETE && Expiry.hideOrRemove(this, segment, slot)) {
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

    void removeAt(Segment segment, int slot) {
        observeChange(segment, slot);
        table.countExpiry(segment, segment.expireAt(slot) >= 0, -1);
        release(segment, slot);
        table.remove(segment, slot);
    }

    /** Removes all keys without iterating over them. */
    public void clear() {
        clear(keyspace);
    }

    /** Like {@link #clear()}, but hands the old table to the active snapshots of the given keyspace. */
    void clear(Keyspace snapshotOwner) {
        observeReplacement();
        snapshotOwner.discardTable(content, table);
        content = new Content(keyspace);
        setTable(bySlot ? new SlotTable(content.cells) : new SingleTable(content.cells, keyspace.snapshotNumber()));
    }

    void exchangeContent(Database other) {
        observeReplacement();
        other.observeReplacement();
        Content otherContent = other.content;
        KeyTable otherTable = other.table;
        other.content = content;
        other.setTable(table);
        content = otherContent;
        setTable(otherTable);
    }

    private void setTable(KeyTable next) {
        table = next;
        if (next instanceof SlotTable slots) {
            slots.setHidden(hiddenSlots);
        }
    }

    // ------------------------------------------------------------------ hash slots (Keyspace#bySlot only)

    SlotTable slots() {
        if (table instanceof SlotTable slots) {
            return slots;
        }
        throw new IllegalStateException("keys are indexed by slot only in cluster mode");
    }

    /** Returns the number of keys in a {@link HashSlot}, hidden or not. */
    public long slotSize(int slot) {
        return slots().size(slot);
    }

    /** Returns the sum of {@link #slotSize} over the slots. */
    public long slotsSize(BitSet slots) {
        return slots().size(slots);
    }

    /** Like {@link #scan}, for the keys of one slot, hidden or not. */
    public long scanSlot(int slot, long cursor, long count, Consumer<Object> action) {
        return slots().scanSlot(slot, cursor, count, action);
    }

    /**
     * Removes up to {@code limit} keys of a slot, without notifying the listener.
     *
     * @param removed receives each key after its removal; must not modify the database
     * @return the number of keys removed
     */
    public int removeSlotKeys(int slot, int limit, Consumer<byte[]> removed) {
        SlotTable slots = slots();
        int count = 0;
        long position = SlotTable.start(slot);
        while (count < limit && slots.size(slot) > 0) {
            Segment segment = slots.segmentAt(position);
            keyspace.beforeChange(content, segment);
            // Going backwards, a removal rarely has to shift other entries.
            for (int at = segment.slotCount() - 1; segment.used > 0 && count < limit; ) {
                if (segment.isUsed(at)) {
                    byte[] key = Entries.key(segment.entry(at));
                    removeAt(segment, at);
                    removed.accept(key);
                    count++;
                } else {
                    at = (at == 0 ? segment.slotCount() : at) - 1;
                }
            }
            segment.shrinkIfSparse();
            position = slots.after(position, segment);
        }
        slots.dropIfEmpty(slot);
        return count;
    }

    /**
     * Hides the keys of these slots, and only these, while they are being imported. Hidden keys never expire, and
     * {@link #scan}, {@link #random} and {@link #sample} skip them. Lookups and snapshots still see them. The setting
     * survives a flush or a load.
     */
    public void setHiddenSlots(BitSet slots) {
        hiddenSlots = (BitSet) slots.clone();
        slots().setHidden(hiddenSlots);
    }

    public boolean isHidden(int slot) {
        return hiddenSlots.get(slot);
    }

    // ------------------------------------------------------------------ table

    /** Returns the hash by which the table finds the key. */
    public long hash(byte[] key, int offset, int length) {
        return hash(bySlot, key, offset, length);
    }

    /** Like {@link #hash(byte[], int, int)}, for any thread. {@code bySlot} is {@link Keyspace#isBySlot}. */
    public static long hash(boolean bySlot, byte[] key, int offset, int length) {
        long hash = KeyHash.of(key, offset, length);
        return bySlot ? SlotTable.hash(hash, HashSlot.of(key, offset, length)) : hash;
    }

    long hash(Object entry) {
        byte[] key = Entries.keyArray(entry);
        return hash(key, Entries.keyOffset(entry), Entries.keyLength(entry));
    }

    /**
     * Prefetches the table slots for the first {@code count} hashes ({@link #hash}). Prefetching a batch of keys
     * before looking them up lets their cache misses overlap; see {@link dev.vedette.store.connection}. Modifies
     * nothing.
     */
    public void prefetchSlots(long[] hashes, int count) {
        table.prefetchSlots(hashes, count);
    }

    /**
     * Prefetches the slots, like {@link #prefetchSlots}, and then the entries themselves.
     *
     * @param values if not null, receives each key's heap value, or null for a missing or packed entry
     */
    public void prefetch(long[] hashes, int count, @Nullable Value @Nullable [] values) {
        table.prefetch(hashes, count, values);
    }

    /** Returns the size of the table structure in bytes, excluding keys and values. */
    public long tableBytes() {
        return table.tableBytes();
    }

    /** Returns the table statistics for DEBUG HTSTATS. */
    public String describeTable() {
        return table.describeTable();
    }

    /**
     * Passes every entry, including expired ones, to {@code action} in no particular order. The action must not modify
     * the table.
     */
    public void forEach(Consumer<Object> action) {
        table.forEach(true, action);
    }

    /** Like {@link #forEach}, without the keys of hidden slots. */
    public void forEachVisible(Consumer<Object> action) {
        table.forEach(false, action);
    }

    /**
     * Runs one SCAN step: passes about {@code count} entries, including expired ones, to {@code action}. An entry that
     * exists throughout the scan is visited at least once.
     *
     * @param cursor 0 to start, then the previous result; any other value is harmless
     * @return the next cursor, or 0 when the scan is complete
     */
    public long scan(long cursor, long count, Consumer<Object> action) {
        return table.scan(cursor, count, action);
    }

    /** Like {@link #scan}, including the keys of hidden slots. */
    public long scanAll(long cursor, long count, Consumer<Object> action) {
        return table instanceof SlotTable slots ? slots.scan(cursor, count, true, action) : scan(cursor, count, action);
    }

    /** Returns a random entry, which may have expired, or null if the database is empty. */
    public @Nullable Object random() {
        return table.random();
    }

    /**
     * Passes {@code count} adjacent entries from a random position to {@code action}, or all entries if there are
     * fewer. They may have expired. The action must not modify the table.
     *
     * @param onlyWithTtl whether to skip entries without a TTL; entries that expire at {@link Long#MAX_VALUE} may then
     *     be skipped too
     * @return false if no entry was visited
     */
    public boolean sample(Random random, int count, boolean onlyWithTtl, Consumer<Object> action) {
        return table.sample(random, count, onlyWithTtl, action);
    }

    /** Presizes an empty table for the expected number of keys, which is only a hint. */
    public void presize(long keys) {
        table.presize(keys, keyspace.snapshotNumber());
    }

    KeyTable table() {
        return table;
    }

    Segment segment(long hash) {
        return table.segment(hash);
    }

    Content content() {
        return content;
    }

    // ------------------------------------------------------------------ memory

    /** See {@link Keyspace#defragment}. */
    boolean defragment(long deadlineNanos) {
        return content.packing.packWaiting(this, deadlineNanos) || content.defragmentation.run(this, deadlineNanos);
    }

    /** For tests; see {@link Cells#checkInvariants}. */
    @Nullable
    String checkInvariants() {
        return content.cells.checkInvariants();
    }

    long cellBytes() {
        return content.cells.bytes();
    }

    long freeCellBytes() {
        return content.cells.gapBytes();
    }

    // ------------------------------------------------------------------ expiry

    /** Schedules active expiry for the key's hash fields. Call after setting a field TTL. */
    public void scheduleFieldExpiry(byte[] key, int offset, int length) {
        content.fieldExpiry.update(this, key, offset, length);
    }

    /** Returns the number of hashes with field TTLs. */
    public long fieldTtlKeyCount() {
        return content.fieldExpiry.count(this);
    }

    /** Returns a key whose value has the feature at the given time, or null. */
    public byte @Nullable [] keyWith(ValueFeature feature, long nowMillis) {
        return content.features.find(this, feature, nowMillis);
    }

    /** Returns the module types that have keys here, including keys that have expired and are not deleted yet. */
    public Collection<ModuleKeys.OfType> moduleTypes() {
        return content.moduleKeys.types();
    }

    public TermIndex terms() {
        return content.moduleKeys.terms;
    }

    /** Records that a command gave the key's value a feature; see {@link Value#features}. */
    public void noteFeature(byte[] key, int offset, int length, ValueFeature feature) {
        if (peekRaw(key, offset, length) instanceof Entry entry) {
            content.features.add(this, entry.key, feature);
        }
    }

    /**
     * Sets the expiry time of an existing key, or removes it if {@code expireAt} is -1.
     *
     * @return false if the key does not exist
     */
    public boolean setExpireAt(byte[] key, int offset, int length, long expireAt) {
        return Expiry.setExpireAt(this, key, offset, length, expireAt);
    }

    /**
     * Removes expired keys and hash fields. Resumes where the previous call stopped, and stops at the end of the table or at
     * the deadline ({@link System#nanoTime}). A segment without expired keys or fields costs two comparisons. Must not be called
     * during a command.
     *
     * @return true if the pass over the table is complete
     */
    public boolean expireDue(long deadlineNanos) {
        return content.expiryCycle.run(this, deadlineNanos);
    }

    /** Resets the idle time of a key, if it exists. Under the LRM policies, lookups do not. */
    public void markModified(byte[] key) {
        setAccess(key, 0, key.length, Access.fresh(keyspace.nowMillis(), false));
    }
}
