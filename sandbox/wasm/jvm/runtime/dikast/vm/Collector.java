package dikast.vm;

import static dikast.vm.Layout.*;
import static dikast.vm.VM.getInt;
import static dikast.vm.VM.putInt;

/**
 * Marks what is reachable, in a bitmap with a bit for each 8 bytes of every live object. There is no sweep: {@link
 * Heap} finds the gaps in the bitmap when it needs them. This code holds no references, so it needs no roots itself.
 *
 * <p>A slot of the shadow stack may hold a value that an earlier frame left there. That object still exists: the slot
 * was either written after the last collection, or marked by it, because each collection clears the unused slots.
 */
final class Collector {
    private Collector() {}

    /** A long array is marked in slices, so that it cannot fill the mark stack. */
    private static final int SLICE_BYTES = 1024;
    /** The largest frame fits this far beyond the limit of the shadow stack. */
    private static final int FRAME_BYTES_MAX = 128 * 1024;

    /** Returns the number of bytes that were searched for references. */
    static int mark(int top) {
        VM.fill(BITMAP + (DATA_START >>> 6), 0, (top - DATA_START >>> 6) + 8);
        int stackTop = getInt(STACK_TOP);
        VM.fill(stackTop, 0, Math.max(0, getInt(STACK_LIMIT) - stackTop) + FRAME_BYTES_MAX);
        putInt(STACK_LIMIT, stackTop);
        int work = stackTop - STACK_START;
        for (int slot = STACK_START; slot < stackTop; slot += 4) work += trace(getInt(slot));
        return work + markUnit(getInt(IMAGE_UNIT)) + markUnit(getInt(SUBMISSION_UNIT));
    }

    private static int markUnit(int unit) {
        if (unit == 0) return 0;
        int work = 0;
        for (int at = getInt(unit + UNIT_RECORDS); getInt(at) != 0; at += 4) work += trace(getInt(at));
        for (int at = getInt(unit + UNIT_STATICS); getInt(at) != 0; at += 4) work += trace(getInt(getInt(at))) + 4;
        return work;
    }

    /** Null and the links of {@link CallStack} are below all objects. */
    private static int trace(int root) {
        return root < DATA_START || isMarked(root) ? 0 : traceFrom(root);
    }

    /** The mark stack holds objects that may be marked already, and for the rest of an array, its place and itself. */
    private static int traceFrom(int root) {
        int work = 0;
        int top = MARK_STACK + 4;
        putInt(MARK_STACK, root);
        while (top > MARK_STACK) {
            top -= 4;
            int object = getInt(top);
            int at;
            if (object < 0) {
                object = ~object;
                top -= 4;
                at = getInt(top);
            } else {
                if (isMarked(object)) continue;
                int record = getInt(object);
                int size = getInt(record + SIZE);
                int fields = getInt(record + REFERENCES);
                if (size < 0) size = (getInt(object + LENGTH) << ~size) + (ELEMENTS + 7) & -8;
                markRange(object, size);
                work += fields == 0 ? 8 : size;
                if (fields == 0) continue;
                if (top > DATA_START - MIB) Heap.outOfMemory();
                if (fields > 0) {
                    for (int offset; (offset = getInt(fields)) != 0; fields += 4) top = push(top, getInt(object + offset));
                    continue;
                }
                at = object + ELEMENTS;
            }
            int end = object + ELEMENTS + (getInt(object + LENGTH) << 2);
            if (end - at > SLICE_BYTES) {
                end = at + SLICE_BYTES;
                putInt(top, end);
                putInt(top + 4, ~object);
                top += 8;
            }
            while (end > at) top = push(top, getInt(end -= 4));
        }
        return work;
    }

    private static int push(int top, int object) {
        putInt(top, object);
        return top + (object != 0 ? 4 : 0);
    }

    private static int wordOf(int address) {
        return (address >>> 8 << 2) + BITMAP;
    }

    private static boolean isMarked(int object) {
        return (getInt(wordOf(object)) >>> (object >>> 3) & 1) != 0;
    }

    static void markRange(int start, int size) {
        int word = wordOf(start);
        int last = start + size - 8;
        int lastWord = wordOf(last);
        int bits = -1 << (start >>> 3);
        for (; word < lastWord; word += 4, bits = -1) putInt(word, getInt(word) | bits);
        putInt(word, getInt(word) | bits & -1 >>> ~(last >>> 3));
    }

    /** The first address from {@code at} on that is free, or else {@code end}. */
    static int nextFree(int at, int end) {
        return next(at, end, -1);
    }

    static int nextMarked(int at, int end) {
        return next(at, end, 0);
    }

    private static int next(int at, int end, int flip) {
        for (; at < end; at = (at | 255) + 1) {
            int bits = (getInt(wordOf(at)) ^ flip) >>> (at >>> 3);
            if (bits != 0) return Math.min(end, at + (Integer.numberOfTrailingZeros(bits) << 3));
        }
        return end;
    }

    static int markedBytes(int start, int end) {
        int bits = 0;
        for (int at = start; at < end; at += 256) bits += Integer.bitCount(getInt(wordOf(at)));
        return bits << 3;
    }

    /** The end of the last marked object, or else {@code start}, which is a multiple of 256. */
    static int endOfMarks(int start, int end) {
        for (int at = end & -256; at >= start; at -= 256) {
            int bits = getInt(wordOf(at));
            if (bits != 0) return at + 256 - (Integer.numberOfLeadingZeros(bits) << 3);
        }
        return start;
    }
}
