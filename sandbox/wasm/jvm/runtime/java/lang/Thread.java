package java.lang;

import dikast.rt.Os;
import dikast.rt.Platform;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A thread runs to its end when it is started. A daemon runs only when it is joined, because it may never end. */
public class Thread implements Runnable {
  public static final int MIN_PRIORITY = 1;
  public static final int NORM_PRIORITY = 5;
  public static final int MAX_PRIORITY = 10;

  public enum State { NEW, RUNNABLE, BLOCKED, WAITING, TIMED_WAITING, TERMINATED }

  @FunctionalInterface
  public interface UncaughtExceptionHandler {
    void uncaughtException(Thread thread, Throwable thrown);
  }

  private static long lastId;
  private static int unnamed;
  private static Thread current;
  private static UncaughtExceptionHandler defaultHandler;

  static {
    current = new Thread(new ThreadGroup(null, "main"), null, "main");
    current.state = State.RUNNABLE;
    current.hasRun = true;
  }

  // ThreadLocal, ThreadLocalRandom and LockSupport keep their state in these fields.
  ThreadLocal.ThreadLocalMap threadLocals;
  ThreadLocal.ThreadLocalMap inheritableThreadLocals;
  long threadLocalRandomSeed;
  int threadLocalRandomProbe;
  int threadLocalRandomSecondarySeed;
  Object inheritedAccessControlContext;
  Object parkBlocker;

  private final long id = ++lastId;
  private final ThreadGroup group;
  private final Runnable task;
  private String name;
  private State state = State.NEW;
  private int priority = NORM_PRIORITY;
  private boolean daemon;
  private boolean interrupted;
  private boolean hasRun;
  private UncaughtExceptionHandler handler;

  public Thread() { this(null, (Runnable) null); }
  public Thread(Runnable task) { this(null, task); }
  public Thread(String name) { this(null, null, name); }
  public Thread(Runnable task, String name) { this(null, task, name); }
  public Thread(ThreadGroup group, Runnable task) { this(group, task, "Thread-" + unnamed++); }
  public Thread(ThreadGroup group, String name) { this(group, null, name); }
  public Thread(ThreadGroup group, Runnable task, String name) { this(group, task, name, 0); }

  public Thread(ThreadGroup group, Runnable task, String name, long stackSize) {
    this(group, task, name, stackSize, true);
  }

  public Thread(ThreadGroup group, Runnable task, String name, long stackSize, boolean inheritsLocals) {
    if (name == null) throw new NullPointerException("'name' is null");
    this.group = group == null ? current.group : group;
    this.task = task;
    this.name = name;
    if (inheritsLocals && current != null && current.inheritableThreadLocals != null)
      inheritableThreadLocals = ThreadLocal.createInheritedMap(current.inheritableThreadLocals);
  }

  public static Thread currentThread() { return current; }
  static Thread currentCarrierThread() { return current; }
  public static int activeCount() { return 1; }
  public static void yield() {}
  public static void onSpinWait() {}
  public static void dumpStack() { new Exception("Stack trace").printStackTrace(); }
  public static boolean holdsLock(Object object) { return true; }
  public static void setDefaultUncaughtExceptionHandler(UncaughtExceptionHandler value) { defaultHandler = value; }
  public static UncaughtExceptionHandler getDefaultUncaughtExceptionHandler() { return defaultHandler; }
  public static void sleep(long millis) throws InterruptedException { sleep(millis, 0); }

  public static void sleep(Duration duration) throws InterruptedException {
    if (!duration.isNegative()) sleep(duration.toMillis());
  }

  public static void sleep(long millis, int nanos) throws InterruptedException {
    if (millis < 0) throw new IllegalArgumentException("timeout value is negative");
    if (interrupted()) throw new InterruptedException("sleep interrupted");
    Os.sleep(TimeUnit.MILLISECONDS.toNanos(millis));
    Os.sleep(nanos);
  }

  public static boolean interrupted() {
    boolean was = current.interrupted;
    current.interrupted = false;
    return was;
  }

  public void run() {
    if (task != null) task.run();
  }

  public void start() {
    if (state != State.NEW) throw new IllegalThreadStateException();
    state = State.RUNNABLE;
    if (!daemon) runToEnd();
  }

  final void runToEnd() {
    Thread starter = current;
    current = this;
    hasRun = true;
    try {
      run();
    } catch (Throwable thrown) {
      Platform.reportUncaught(this, thrown);
      // As in the JVM, a thread's exception does not change the exit code. But a gap of ours must not look like WA.
      if (thrown instanceof dikast.vm.Support.NotAvailableError) Os.exit(1);
    }
    state = State.TERMINATED;
    current = starter;
  }

  public final void join(long millis) throws InterruptedException {
    if (state != State.RUNNABLE) return;
    if (!hasRun) runToEnd();
    else if (millis == 0) throw Platform.deadlock();
    else sleep(millis);
  }

  public final void join() throws InterruptedException { join(0); }
  public final void join(long millis, int nanos) throws InterruptedException { join(millis); }
  boolean getAndClearInterrupt() { return interrupted(); }
  public void interrupt() { interrupted = true; }
  public boolean isInterrupted() { return interrupted; }
  public final boolean isAlive() { return state == State.RUNNABLE; }
  public final boolean isVirtual() { return false; }
  public final boolean isDaemon() { return daemon; }
  public final void setDaemon(boolean value) { daemon = value; }
  public final int getPriority() { return priority; }
  public final void setPriority(int value) { priority = value; }
  public final String getName() { return name; }
  public final void setName(String value) { name = value; }
  public final ThreadGroup getThreadGroup() { return group; }
  public long getId() { return id; }
  public final long threadId() { return id; }
  public State getState() { return state; }
  public ClassLoader getContextClassLoader() { return ClassLoader.getSystemClassLoader(); }
  public void setContextClassLoader(ClassLoader loader) {}
  public UncaughtExceptionHandler getUncaughtExceptionHandler() { return handler == null ? group : handler; }
  public void setUncaughtExceptionHandler(UncaughtExceptionHandler value) { handler = value; }
  public String toString() { return "Thread[#" + id + "," + name + "," + priority + "," + group.getName() + "]"; }

  /** Programs count on this method's own frame being the first. */
  public StackTraceElement[] getStackTrace() {
    if (this != currentThread()) return new StackTraceElement[0];
    StackTraceElement[] callers = new Throwable().getStackTrace();
    StackTraceElement[] all = new StackTraceElement[callers.length + 1];
    all[0] = new StackTraceElement("java.lang.Thread", "getStackTrace", "Thread.java", -1);
    System.arraycopy(callers, 0, all, 1, callers.length);
    return all;
  }
}
