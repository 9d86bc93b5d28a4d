package java.lang;

import dikast.rt.Resources;
import dikast.vm.Classes;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Members;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The translator makes every instance, and `Classes` reads what it recorded about them. */
@SuppressWarnings("unchecked")
public final class Class<T> implements java.io.Serializable, Type {
  private static final int ANNOTATION = 0x2000;
  private static final int SYNTHETIC = 0x1000;

  ClassValue.ClassValueMap classValueMap;
  private Map<String, T> constantsByName;
  private Members members;

  private Class() {}

  public static Class<?> forName(String name) throws ClassNotFoundException {
    return forName(name, true, null);
  }

  public static Class<?> forName(String name, boolean initialize, ClassLoader loader) throws ClassNotFoundException {
    Class<?> found = Classes.find(name);
    if (found == null || found.isPrimitive()) throw new ClassNotFoundException(name);
    if (initialize) Classes.initialize(found);
    return found;
  }

  static <T> Class<T> getPrimitiveClass(String name) { return (Class<T>) Classes.find(name); }

  public String getName() { return Classes.name(this); }
  public String getTypeName() { return isArray() ? getComponentType().getTypeName() + "[]" : getName(); }
  public int getModifiers() { return Classes.modifiers(this) & ~Modifier.SYNCHRONIZED; }
  public boolean isPrimitive() { return Classes.isPrimitive(this); }
  public boolean isArray() { return Classes.component(this) != null; }
  public boolean isInterface() { return Modifier.isInterface(getModifiers()); }
  public boolean isAnnotation() { return (getModifiers() & ANNOTATION) != 0; }
  public boolean isSynthetic() { return (getModifiers() & SYNTHETIC) != 0; }
  public boolean isHidden() { return false; }
  public boolean isEnum() { return getSuperclass() == Enum.class; }
  public boolean isRecord() { return getSuperclass() == Record.class; }
  public boolean isAnonymousClass() { return getSimpleName().isEmpty(); }
  public boolean isMemberClass() { return getEnclosingClass() != null && !isNumbered(); }
  public boolean isLocalClass() { return getEnclosingClass() != null && isNumbered() && !isAnonymousClass(); }
  public Class<?> getEnclosingClass() { return Classes.enclosing(this); }
  public Class<?> getDeclaringClass() { return isMemberClass() ? getEnclosingClass() : null; }
  public Class<?> getComponentType() { return Classes.component(this); }
  public Class<?> componentType() { return Classes.component(this); }
  public Class<?> arrayType() { return Classes.arrayOf(this); }
  public Class<? super T> getSuperclass() { return isInterface() ? null : (Class<? super T>) Classes.superclass(this); }
  public Class<?>[] getInterfaces() { return Classes.interfaces(this).clone(); }
  public Type[] getGenericInterfaces() { return getInterfaces(); }
  public Method getEnclosingMethod() { return null; }
  public Constructor<?> getEnclosingConstructor() { return null; }
  public boolean isInstance(Object object) { return object != null && Classes.isAssignable(this, object.getClass()); }
  public boolean isAssignableFrom(Class<?> other) { return Classes.isAssignable(this, other); }
  public boolean desiredAssertionStatus() { return false; }
  public ClassLoader getClassLoader() { return ClassLoader.getSystemClassLoader(); }
  ClassLoader getClassLoader0() { return null; }
  public <A extends Annotation> A getAnnotation(Class<A> type) { return null; }
  public boolean isAnnotationPresent(Class<? extends Annotation> type) { return false; }
  public Annotation[] getAnnotations() { return new Annotation[0]; }
  public String toString() { return (isPrimitive() ? "" : isInterface() ? "interface " : "class ") + getName(); }

  /** Compilers number local and anonymous classes, as in `Main$1Edge`. */
  private boolean isNumbered() {
    return Character.isDigit(getName().charAt(getName().lastIndexOf('$') + 1));
  }

  public String getSimpleName() {
    if (isArray()) return getComponentType().getSimpleName() + "[]";
    String nested = Classes.simpleName(this);
    return nested != null ? nested : getName().substring(getName().lastIndexOf('.') + 1);
  }

  public String getCanonicalName() {
    if (!isArray() && getEnclosingClass() == null) return getName();
    if (!isArray() && isNumbered()) return null;
    String outer = (isArray() ? getComponentType() : getEnclosingClass()).getCanonicalName();
    return outer == null ? null : isArray() ? outer + "[]" : outer + "." + getSimpleName();
  }

  public String getPackageName() {
    if (isArray()) return getComponentType().getPackageName();
    return isPrimitive() ? "java.lang" : getName().substring(0, Math.max(0, getName().lastIndexOf('.')));
  }

  public T cast(Object object) {
    if (object == null || isInstance(object)) return (T) object;
    throw new ClassCastException("Cannot cast " + object.getClass().getName() + " to " + getName());
  }

  public <U> Class<? extends U> asSubclass(Class<U> parent) {
    if (!parent.isAssignableFrom(this)) throw new ClassCastException(toString());
    return (Class<? extends U>) this;
  }

  public InputStream getResourceAsStream(String name) {
    if (name.startsWith("/")) return Resources.open(name.substring(1));
    return Resources.open(getPackageName().replace('.', '/') + "/" + name);
  }

  T[] getEnumConstantsShared() { return isEnum() ? (T[]) Classes.enumValues(this) : null; }
  public T[] getEnumConstants() { return isEnum() ? getEnumConstantsShared().clone() : null; }

  Map<String, T> enumConstantDirectory() {
    if (!isEnum()) throw new IllegalArgumentException(getName() + " is not an enum class");
    if (constantsByName == null) {
      Map<String, T> byName = new HashMap<>();
      for (T constant : getEnumConstantsShared()) byName.put(((Enum<?>) constant).name(), constant);
      constantsByName = byName;
    }
    return constantsByName;
  }

  private Members members() {
    if (members == null) members = new Members(this);
    return members;
  }

  public Field[] getDeclaredFields() { return members().fields.toArray(new Field[0]); }
  public Method[] getDeclaredMethods() { return members().methods.toArray(new Method[0]); }
  public Constructor<?>[] getDeclaredConstructors() { return members().constructors.toArray(new Constructor<?>[0]); }
  public Constructor<?>[] getConstructors() { return Members.visible(members().constructors, new Constructor<?>[0]); }

  public Field[] getFields() {
    List<Field> all = new ArrayList<>();
    for (Class<?> owner : Members.lineage(this)) all.addAll(owner.members().fields);
    return Members.visible(all, new Field[0]);
  }

  public Method[] getMethods() {
    List<Method> all = new ArrayList<>();
    for (Class<?> owner : Members.lineage(this)) all.addAll(owner.members().methods);
    return Members.visible(all, new Method[0]);
  }

  public Field getField(String name) throws NoSuchFieldException { return Members.field(getFields(), name); }

  public Field getDeclaredField(String name) throws NoSuchFieldException {
    return Members.field(getDeclaredFields(), name);
  }

  public Method getMethod(String name, Class<?>... parameters) throws NoSuchMethodException {
    return Members.executable(this, getMethods(), name, parameters);
  }

  public Method getDeclaredMethod(String name, Class<?>... parameters) throws NoSuchMethodException {
    return Members.executable(this, getDeclaredMethods(), name, parameters);
  }

  public Constructor<T> getConstructor(Class<?>... parameters) throws NoSuchMethodException {
    return (Constructor<T>) Members.executable(this, getConstructors(), getName(), parameters);
  }

  public Constructor<T> getDeclaredConstructor(Class<?>... parameters) throws NoSuchMethodException {
    return (Constructor<T>) Members.executable(this, getDeclaredConstructors(), getName(), parameters);
  }

  public T newInstance() throws InstantiationException, IllegalAccessException {
    try {
      return getDeclaredConstructor().newInstance();
    } catch (NoSuchMethodException missing) {
      throw new InstantiationException(getName());
    } catch (java.lang.reflect.InvocationTargetException failed) {
      dikast.vm.VM.raise(failed.getCause());
      return null;
    }
  }
}
