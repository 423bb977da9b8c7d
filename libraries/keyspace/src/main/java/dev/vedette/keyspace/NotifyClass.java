package dev.vedette.keyspace;

/** The classes of keyspace events (notify-keyspace-events), with their letters. */
public enum NotifyClass {
    KEYSPACE('K'),
    KEYEVENT('E'),
    GENERIC('g'),
    STRING('$'),
    LIST('l'),
    SET('s'),
    HASH('h'),
    ZSET('z'),
    EXPIRED('x'),
    EVICTED('e'),
    STREAM('t'),
    MODULE('d'),
    /** Not included in the alias {@code A}. */
    KEY_MISS('m'),
    /** Not included in the alias {@code A}. */
    NEW('n'),
    OVERWRITTEN('o'),
    TYPE_CHANGED('c'),
    ARRAY('a'),
    /** This and the next three select the channels for events of hash fields. */
    SUBKEYSPACE('S'),
    SUBKEYEVENT('T'),
    SUBKEYSPACE_ITEM('I'),
    SUBKEYSPACE_EVENT('V');

    /** The bits of the classes that report a replaced value. */
    public static final int OVERWRITES = OVERWRITTEN.bit() | TYPE_CHANGED.bit();

    /** The bits of the channels for events of hash fields. */
    public static final int SUBKEYS =
            SUBKEYSPACE.bit() | SUBKEYEVENT.bit() | SUBKEYSPACE_ITEM.bit() | SUBKEYSPACE_EVENT.bit();

    private final char letter;

    NotifyClass(char letter) {
        this.letter = letter;
    }

    /** Returns this class's bit in the parsed setting. */
    public int bit() {
        return 1 << ordinal();
    }

    /** Parses the validated value of the directive into a bit mask. */
    public static int parse(String letters) {
        String expanded = letters.replace("A", "g$lshzxetda");
        int bits = 0;
        for (NotifyClass notifyClass : values()) {
            bits |= expanded.indexOf(notifyClass.letter) < 0 ? 0 : notifyClass.bit();
        }
        return bits;
    }
}
