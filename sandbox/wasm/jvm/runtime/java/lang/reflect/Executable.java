package java.lang.reflect;

import dikast.vm.Classes;
import dikast.vm.VM;
import java.util.ArrayList;
import java.util.List;

public abstract class Executable extends AccessibleObject implements Member {
  final Class<?> owner;
  final String result;
  private final List<String> parameters = new ArrayList<>();
  private final int modifiers;
  private final int handle;

  Executable(Class<?> owner, String descriptor, int modifiers, int handle) {
    this.owner = owner;
    this.modifiers = modifiers;
    this.handle = handle;
    int at = 1;
    while (descriptor.charAt(at) != ')') {
      int start = at;
      while (descriptor.charAt(at) == '[') at++;
      at = (descriptor.charAt(at) == 'L' ? descriptor.indexOf(';', at) : at) + 1;
      parameters.add(descriptor.substring(start, at));
    }
    result = descriptor.substring(at + 1);
  }

  public Class<?> getDeclaringClass() { return owner; }
  public int getModifiers() { return modifiers; }
  public boolean isSynthetic() { return Modifier.isSynthetic(modifiers); }
  public int getParameterCount() { return parameters.size(); }
  public Type[] getGenericParameterTypes() { return getParameterTypes(); }
  public String toString() { return owner.getName() + "." + getName() + parameters; }

  public Class<?>[] getParameterTypes() {
    Class<?>[] types = new Class<?>[parameters.size()];
    for (int i = 0; i < types.length; i++) types[i] = Members.typeOf(parameters.get(i));
    return types;
  }

  /** The receiver is null for a static method. */
  final Object call(Object receiver, Object[] arguments) throws InvocationTargetException {
    if ((arguments == null ? 0 : arguments.length) != parameters.size())
      throw new IllegalArgumentException("wrong number of arguments");
    int first = receiver == null ? 0 : 1;
    long[] raw = new long[first + parameters.size()];
    if (receiver != null) raw[0] = VM.address(receiver);
    for (int i = 0; i < parameters.size(); i++)
      raw[first + i] = Members.unbox(parameters.get(i).charAt(0), arguments[i]);
    try {
      return Members.box(result.charAt(0), Classes.invoke(handle, raw));
    } catch (Throwable thrown) {
      throw new InvocationTargetException(thrown);
    }
  }
}
