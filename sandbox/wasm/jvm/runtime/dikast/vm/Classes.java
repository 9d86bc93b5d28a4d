package dikast.vm;

import static dikast.vm.Layout.*;
import static dikast.vm.VM.getInt;
import static dikast.vm.VM.putInt;

/** What the translator knows about classes. A {@code Class} object is the record of its class. */
public final class Classes {
    private Classes() {}

    private static final int INTERFACE = 0x200;

    /** Keeps the array classes that were made at run time alive: each link has a class, its name and the next link. */
    private static Object[] madeAtRunTime;

    private static int word(Class<?> type, int offset) {
        return getInt(VM.address(type) + offset);
    }

    private static Class<?> classAt(int record) {
        return (Class<?>) VM.object(record);
    }

    public static String name(Class<?> type) {
        return (String) VM.object(word(type, NAME));
    }

    /** Null unless the class is nested. It is empty for an anonymous class. */
    public static String simpleName(Class<?> type) {
        return (String) VM.object(word(type, SIMPLE_NAME));
    }

    public static Class<?> enclosing(Class<?> type) {
        return classAt(word(type, ENCLOSING));
    }

    public static Class<?> superclass(Class<?> type) {
        return classAt(word(type, SUPERCLASS));
    }

    public static Class<?>[] interfaces(Class<?> type) {
        int list = word(type, INTERFACES);
        int count = 0;
        while (list != 0 && getInt(list + 4 * count) != 0) count++;
        Class<?>[] result = new Class<?>[count];
        for (int i = 0; i < count; i++) result[i] = classAt(getInt(list + 4 * i));
        return result;
    }

    public static Class<?> component(Class<?> type) {
        return classAt(word(type, COMPONENT));
    }

    public static int modifiers(Class<?> type) {
        return word(type, MODIFIERS);
    }

    public static boolean isPrimitive(Class<?> type) {
        return isPrimitive(VM.address(type));
    }

    static boolean isPrimitive(int record) {
        boolean isRoot = getInt(record + SUPERCLASS) == 0 && (getInt(record + MODIFIERS) & INTERFACE) == 0;
        return isRoot && record != VM.address(Object.class);
    }

    public static boolean isAssignable(Class<?> to, Class<?> from) {
        return Support.isSubtype(VM.address(from), VM.address(to));
    }

    public static void initialize(Class<?> type) {
        Support.initialize(VM.address(type));
    }

    public static Class<?> arrayOf(Class<?> component) {
        if (word(component, ARRAY) != 0) return classAt(word(component, ARRAY));
        // The arrays of primitive types exist from the start, and all others differ from Object[] in two words.
        String inner = name(component);
        String name = component(component) != null ? "[".concat(inner) : "[L".concat(inner).concat(";");
        int size = word(Class.class, SIZE);
        Object array = Heap.newObject(VM.address(Class.class), size);
        madeAtRunTime = new Object[] {array, name, madeAtRunTime};
        int record = VM.address(array);
        VM.copy(record, VM.address(Object[].class), size);
        for (int at = word(Class.class, REFERENCES); at != 0 && getInt(at) != 0; at += 4) putInt(record + getInt(at), 0);
        putInt(record + ARRAY, 0);
        putInt(record + NAME, VM.address(name));
        putInt(record + COMPONENT, VM.address(component));
        putInt(VM.address(component) + ARRAY, record);
        return classAt(record);
    }

    /** By the name that {@code getName} gives. Null if the image has no record of the class. */
    public static Class<?> find(String name) {
        String literal = literal(name);
        for (int cell = IMAGE_UNIT; cell <= SUBMISSION_UNIT && literal != null && getInt(cell) != 0; cell += 4) {
            for (int at = getInt(getInt(cell) + UNIT_RECORDS); getInt(at) != 0; at += 4) {
                if (getInt(getInt(at) + NAME) == VM.address(literal)) return classAt(getInt(at));
            }
        }
        if (!name.startsWith("[") || name.length() < 3) return null;
        Class<?> component = find(name.charAt(1) == 'L' ? name.substring(2, name.length() - 1) : name.substring(1));
        return component == null ? null : arrayOf(component);
    }

    /** The string constant that equals this string, or null. */
    public static String literal(String text) {
        int hash = text.hashCode();
        for (int cell = IMAGE_UNIT; cell <= SUBMISSION_UNIT && getInt(cell) != 0; cell += 4) {
            int list = getInt(getInt(cell) + UNIT_STRINGS);
            int low = 0;
            for (int high = getInt(getInt(cell) + UNIT_STRING_COUNT); low < high; ) {
                int middle = low + high >>> 1;
                if (((String) VM.getObject(list + 4 * middle)).hashCode() < hash) low = middle + 1;
                else high = middle;
            }
            for (String found; (found = (String) VM.getObject(list + 4 * low)) != null && found.hashCode() == hash; low++) {
                if (found.equals(text)) return found;
            }
        }
        return null;
    }

    /** An instance whose constructor has not run. */
    public static Object allocate(Class<?> type) {
        if (word(type, ROW) == 0 || word(type, SIZE) < 0) {
            throw new Support.NotAvailableError("Creating a ".concat(name(type)).concat(" by reflection is not available"));
        }
        initialize(type);
        return Heap.newObject(VM.address(type), word(type, SIZE));
    }

    public static Object newArray(Class<?> component, int length) {
        if (name(component).equals("void")) throw new IllegalArgumentException();
        Class<?> type = arrayOf(component);
        return Heap.newArray(VM.address(type), length, elementShift(type));
    }

    /** The logarithm of the size of an element. */
    public static int elementShift(Class<?> arrayType) {
        return ~word(arrayType, SIZE);
    }

    /** Null if the class is not an enum. */
    public static Object[] enumValues(Class<?> type) {
        if (word(type, ENUM_VALUES) == 0) return null;
        initialize(type);
        return (Object[]) VM.callObject(word(type, ENUM_VALUES));
    }

    /**
     * Null unless the image reflects the class. Each line is {@code F name descriptor modifiers offset} for a field,
     * with the address of a static one, or {@code M name descriptor modifiers handle} for a method.
     */
    public static String members(Class<?> type) {
        return (String) VM.object(word(type, MEMBERS));
    }

    /** References are passed and returned as addresses, and floats as their bits. */
    public static long invoke(int handle, long[] arguments) {
        return VM.callLong(handle, arguments);
    }

    public static Class<?> mainClass() {
        return classAt(getInt(MAIN_CLASS));
    }

    public static void callMain(String[] arguments) {
        Support.initialize(getInt(MAIN_CLASS));
        VM.call(getInt(MAIN_FUNCTION), arguments);
    }
}
