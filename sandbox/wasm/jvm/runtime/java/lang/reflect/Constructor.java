package java.lang.reflect;

import dikast.vm.Classes;

public final class Constructor<T> extends Executable {
  Constructor(Class<T> owner, String descriptor, int modifiers, int handle) {
    super(owner, descriptor, modifiers, handle);
  }

  public String getName() { return owner.getName(); }

  @SuppressWarnings("unchecked")
  public T newInstance(Object... arguments)
      throws InstantiationException, IllegalAccessException, InvocationTargetException {
    if (Modifier.isAbstract(owner.getModifiers())) throw new InstantiationException(owner.getName());
    Classes.initialize(owner);
    Object created = Classes.allocate(owner);
    call(created, arguments);
    return (T) created;
  }
}
