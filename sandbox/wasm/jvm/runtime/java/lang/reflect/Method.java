package java.lang.reflect;

import dikast.vm.Classes;
import java.util.Objects;

public final class Method extends Executable {
  private final String name;

  Method(Class<?> owner, String name, String descriptor, int modifiers, int handle) {
    super(owner, descriptor, modifiers, handle);
    this.name = name;
  }

  public String getName() { return name; }
  public Class<?> getReturnType() { return Members.typeOf(result); }

  public Object invoke(Object receiver, Object... arguments) throws IllegalAccessException, InvocationTargetException {
    if (!Modifier.isStatic(getModifiers())) return call(owner.cast(Objects.requireNonNull(receiver)), arguments);
    Classes.initialize(owner);
    return call(null, arguments);
  }
}
