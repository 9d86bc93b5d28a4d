package java.security;

/** There is no security manager, so a privileged action simply runs. */
@SuppressWarnings("removal")
public final class AccessController {
  private AccessController() {}

  public static AccessControlContext getContext() { return null; }
  public static <T> T doPrivileged(PrivilegedAction<T> action) { return action.run(); }
  public static <T> T doPrivileged(PrivilegedAction<T> action, AccessControlContext context) { return action.run(); }

  public static <T> T doPrivileged(PrivilegedExceptionAction<T> action) throws PrivilegedActionException {
    try {
      return action.run();
    } catch (RuntimeException unchecked) {
      throw unchecked;
    } catch (Exception checked) {
      throw new PrivilegedActionException(checked);
    }
  }
}
