package dikast.vm;

import static dikast.vm.Layout.*;
import static dikast.vm.VM.getInt;

import java.util.ArrayList;
import java.util.List;

/** Reads the chain of calls that a submission keeps if it asks for stack traces. See {@code code/call-chain.ts}. */
public final class CallStack {
    private CallStack() {}

    /** As in HotSpot. */
    private static final int FRAMES_MAX = 1024;

    /** By origin, from 1: the class, method, file, line and calling origin, with tabs between them. */
    private static String[] origins;

    /** The origins of the calls in progress, the innermost first, or null if the program keeps none. */
    public static int[] current() {
        if (getInt(NEWEST_CALL) == 0) return null;
        int count = 0;
        for (int link = getInt(NEWEST_CALL); link != 0 && count < FRAMES_MAX; link = older(link)) count++;
        int[] calls = new int[count];
        for (int i = 0, link = getInt(NEWEST_CALL); i < count; i++, link = older(link)) calls[i] = getInt(link + 4);
        return calls;
    }

    /** After the library has caught an exception, the chain can lead to a frame that has been overwritten. */
    private static int older(int link) {
        int older = getInt(link);
        return older >= STACK_START && older < link ? older : 0;
    }

    public static StackTraceElement[] elementsOf(int[] calls) {
        if (origins == null) origins = ((String) VM.object(getInt(ORIGINS))).split("\n");
        List<StackTraceElement> elements = new ArrayList<>();
        for (int origin : calls) {
            while (origin > 0 && origin <= origins.length && elements.size() < FRAMES_MAX) {
                String[] parts = origins[origin - 1].split("\t");
                elements.add(new StackTraceElement(parts[0], parts[1], parts[2], Integer.parseInt(parts[3])));
                origin = Integer.parseInt(parts[4]);
            }
        }
        return elements.toArray(new StackTraceElement[0]);
    }
}
