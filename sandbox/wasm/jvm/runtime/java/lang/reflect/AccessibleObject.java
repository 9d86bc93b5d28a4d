package java.lang.reflect;

import java.lang.annotation.Annotation;

/** Everything is accessible, and nothing has annotations. */
public class AccessibleObject {
  protected AccessibleObject() {}

  public void setAccessible(boolean accessible) {}
  public boolean isAccessible() { return true; }
  public final boolean trySetAccessible() { return true; }
  public <A extends Annotation> A getAnnotation(Class<A> type) { return null; }
  public boolean isAnnotationPresent(Class<? extends Annotation> type) { return false; }
  public Annotation[] getAnnotations() { return new Annotation[0]; }
}
