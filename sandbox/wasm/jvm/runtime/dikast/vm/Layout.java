package dikast.vm;

/** Where things are in memory. {@code layout.ts} has the same numbers, and explains them. */
public final class Layout {
    private Layout() {}

    public static final int LENGTH = 4;
    public static final int ELEMENTS = 8;

    static final int MIB = 1 << 20;
    static final int STACK_START = 65536;
    static final int STACK_END = 176 * MIB;
    /** One bit for each 8 bytes of the first 2 GiB. */
    static final int BITMAP = STACK_END;
    static final int MARK_STACK = BITMAP + 32 * MIB;
    static final int DATA_START = 248 * MIB;

    // Cells that the host knows.
    static final int STACK_TOP = 256;
    static final int STACK_LIMIT = 260;
    static final int STACK_PEAK = 264;
    static final int HEAP_START = 268;
    static final int HEAP_LIMIT = 272;
    static final int HEAP_PEAK = 276;
    static final int IMAGE_UNIT = 280;
    static final int SUBMISSION_UNIT = 284;
    static final int MAIN_CLASS = 288;
    static final int MAIN_FUNCTION = 292;
    static final int LIVE_MAX = 296;
    static final int NEWEST_CALL = 504;
    static final int ORIGINS = 508;
    /** The cells from here on are zero when a run starts. The first of them are the heap's own. */
    static final int HEAP_CELLS = 300;

    // A unit is the image or the submission. It has three lists that end with 0.
    static final int UNIT_RECORDS = 0;
    static final int UNIT_STATICS = 4;
    /** Sorted by hash code. */
    static final int UNIT_STRINGS = 8;
    static final int UNIT_STRING_COUNT = 12;

    // The record of a class.
    static final int SIZE = 4;
    static final int ROW = 8;
    static final int COMPONENT = 12;
    static final int REFERENCES = 16;
    static final int INITIALIZED = 20;
    static final int NAME = 24;
    static final int SUPERCLASS = 28;
    static final int INTERFACES = 32;
    static final int ARRAY = 36;
    static final int MODIFIERS = 40;
    static final int TYPE_ID = 44;
    static final int INITIALIZER = 48;
    static final int ENUM_VALUES = 52;
    static final int MEMBERS = 56;
    static final int SIMPLE_NAME = 60;
    static final int ENCLOSING = 64;
    static final int RECORD_BYTES = 68;

    static final int TYPE_MARK = 0xa5000000;
}
