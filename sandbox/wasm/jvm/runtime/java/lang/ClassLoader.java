package java.lang;

import dikast.rt.Resources;
import java.io.InputStream;

/** Every class is translated before the program starts, so a loader can only find classes, not define them. */
public abstract class ClassLoader {
  private static final ClassLoader SYSTEM = new ClassLoader() {};

  protected ClassLoader() {}
  protected ClassLoader(ClassLoader parent) {}

  public static ClassLoader getSystemClassLoader() { return SYSTEM; }
  public static ClassLoader getPlatformClassLoader() { return SYSTEM; }
  public static InputStream getSystemResourceAsStream(String name) { return Resources.open(name); }
  public final ClassLoader getParent() { return null; }
  public Class<?> loadClass(String name) throws ClassNotFoundException { return Class.forName(name, false, this); }
  public InputStream getResourceAsStream(String name) { return Resources.open(name); }
}
