package java.lang.reflect;

import dikast.vm.Classes;
import dikast.vm.VM;

public final class Field extends AccessibleObject implements Member {
  private final Class<?> owner;
  private final String name;
  private final String descriptor;
  private final int modifiers;
  /** The offset of an instance field, or the address of a static one. */
  public final int place;

  Field(Class<?> owner, String name, String descriptor, int modifiers, int place) {
    this.owner = owner;
    this.name = name;
    this.descriptor = descriptor;
    this.modifiers = modifiers;
    this.place = place;
  }

  public Class<?> getDeclaringClass() { return owner; }
  public String getName() { return name; }
  public int getModifiers() { return modifiers; }
  public boolean isSynthetic() { return Modifier.isSynthetic(modifiers); }
  public Class<?> getType() { return Members.typeOf(descriptor); }
  public String toString() { return owner.getName() + "." + name; }
  public int getInt(Object object) throws IllegalAccessException { return ((Number) get(object)).intValue(); }
  public long getLong(Object object) throws IllegalAccessException { return ((Number) get(object)).longValue(); }
  public boolean getBoolean(Object object) throws IllegalAccessException { return (Boolean) get(object); }

  public Object get(Object object) throws IllegalAccessException {
    return Members.load(descriptor.charAt(0), addressIn(object));
  }

  public void set(Object object, Object value) throws IllegalAccessException {
    Members.store(descriptor.charAt(0), addressIn(object), value);
  }

  private int addressIn(Object object) {
    if (!Modifier.isStatic(modifiers)) return VM.address(owner.cast(java.util.Objects.requireNonNull(object))) + place;
    Classes.initialize(owner);
    return place;
  }
}
