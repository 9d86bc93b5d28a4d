package java.lang.reflect;

import dikast.rt.Platform;
import dikast.vm.Classes;
import dikast.vm.VM;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The fields, methods and constructors of a class that an image keeps for reflection. Only compilers have any. */
public final class Members {
  public final List<Field> fields = new ArrayList<>();
  public final List<Method> methods = new ArrayList<>();
  public final List<Constructor<?>> constructors = new ArrayList<>();

  public Members(Class<?> owner) {
    String listing = Classes.members(owner);
    if (listing == null) throw Platform.notAvailable("Reflection on " + owner.getName());
    for (String line : listing.split("\n")) {
      if (line.isEmpty()) continue;
      String[] words = line.split(" ");
      int modifiers = Integer.parseInt(words[3]);
      int place = Integer.parseInt(words[4]);
      if (words[0].equals("F")) fields.add(new Field(owner, words[1], words[2], modifiers, place));
      else if (words[1].equals("<init>")) constructors.add(new Constructor<>(owner, words[2], modifiers, place));
      else if (!words[1].equals("<clinit>")) methods.add(new Method(owner, words[1], words[2], modifiers, place));
    }
  }

  /** A class and those of its supertypes that are kept for reflection, nearest first. */
  public static List<Class<?>> lineage(Class<?> type) {
    List<Class<?>> all = new ArrayList<>(List.of(type));
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).getSuperclass() != null) all.add(all.get(i).getSuperclass());
      for (Class<?> parent : all.get(i).getInterfaces()) if (!all.contains(parent)) all.add(parent);
    }
    all.removeIf(owner -> owner != type && Classes.members(owner) == null);
    return all;
  }

  public static <M extends Member> M[] visible(List<? extends M> members, M[] empty) {
    List<M> kept = new ArrayList<>();
    for (M member : members) if (Modifier.isPublic(member.getModifiers())) kept.add(member);
    return kept.toArray(empty);
  }

  public static Field field(Field[] fields, String name) throws NoSuchFieldException {
    for (Field field : fields) if (field.getName().equals(name)) return field;
    throw new NoSuchFieldException(name);
  }

  public static <E extends Executable> E executable(Class<?> owner, E[] candidates, String name, Class<?>[] parameters)
      throws NoSuchMethodException {
    Class<?>[] wanted = parameters == null ? new Class<?>[0] : parameters;
    for (E candidate : candidates)
      if (candidate.getName().equals(name) && Arrays.equals(candidate.getParameterTypes(), wanted)) return candidate;
    throw new NoSuchMethodException(owner.getName() + "." + name + Arrays.toString(wanted));
  }

  /** Returns null for a class that is not in the image. */
  static Class<?> typeOf(String descriptor) {
    return switch (descriptor.charAt(0)) {
      case 'L' -> Classes.find(descriptor.substring(1, descriptor.length() - 1).replace('/', '.'));
      case '[' -> typeOf(descriptor.substring(1)) instanceof Class<?> component ? component.arrayType() : null;
      case 'Z' -> boolean.class;
      case 'B' -> byte.class;
      case 'S' -> short.class;
      case 'C' -> char.class;
      case 'I' -> int.class;
      case 'J' -> long.class;
      case 'F' -> float.class;
      case 'D' -> double.class;
      default -> void.class;
    };
  }

  /** The raw bits of a value whose descriptor starts with `kind`. */
  static long unbox(char kind, Object value) {
    if (kind == 'L' || kind == '[') return VM.address(value);
    if (kind == 'Z') return (Boolean) value ? 1 : 0;
    Number number = value instanceof Character letter ? Integer.valueOf(letter) : (Number) value;
    if (kind == 'F') return Float.floatToRawIntBits(number.floatValue());
    return kind == 'D' ? Double.doubleToRawLongBits(number.doubleValue()) : number.longValue();
  }

  static Object box(char kind, long bits) {
    return switch (kind) {
      case 'V' -> null;
      case 'Z' -> Boolean.valueOf((byte) bits != 0);
      case 'B' -> Byte.valueOf((byte) bits);
      case 'S' -> Short.valueOf((short) bits);
      case 'C' -> Character.valueOf((char) bits);
      case 'I' -> Integer.valueOf((int) bits);
      case 'J' -> Long.valueOf(bits);
      case 'F' -> Float.valueOf(Float.intBitsToFloat((int) bits));
      case 'D' -> Double.valueOf(Double.longBitsToDouble(bits));
      default -> VM.object((int) bits);
    };
  }

  static Object load(char kind, int address) {
    return box(kind, switch (kind) {
      case 'Z', 'B' -> VM.getByte(address);
      case 'S', 'C' -> VM.getShort(address);
      case 'J', 'D' -> VM.getLong(address);
      default -> VM.getInt(address);
    });
  }

  static void store(char kind, int address, Object value) {
    long bits = unbox(kind, value);
    switch (kind) {
      case 'Z', 'B' -> VM.putByte(address, (byte) bits);
      case 'S', 'C' -> VM.putShort(address, (short) bits);
      case 'J', 'D' -> VM.putLong(address, bits);
      default -> VM.putInt(address, (int) bits);
    }
  }
}
