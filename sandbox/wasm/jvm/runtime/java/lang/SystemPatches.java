package java.lang;

import dikast.rt.Os;
import dikast.rt.Platform;
import dikast.vm.CallStack;
import dikast.vm.Heap;
import dikast.vm.VM;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

class System_Patch {
  static System.Logger getLogger(String name) { return new dikast.rt.SystemLogger(name); }

  static InputStream in;
  static PrintStream out;
  static PrintStream err;
  static Properties props;
  static String lineSeparator;

  static native void setJavaLangAccess();

  static void start() {
    setJavaLangAccess();
    lineSeparator = "\n";
    props = Platform.properties();
    in = new BufferedInputStream(new FileInputStream(FileDescriptor.in));
    out = new PrintStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), 8192), true);
    err = new PrintStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.err), 8192), true);
  }

  static void setIn0(InputStream stream) { in = stream; }
  static void setOut0(PrintStream stream) { out = stream; }
  static void setErr0(PrintStream stream) { err = stream; }
  static long currentTimeMillis() { return Os.wallNanos() / 1_000_000; }
  static long nanoTime() { return Os.elapsedNanos(); }
  static Console console() { return null; }
  static String getenv(String name) { return null; }
  static Map<String, String> getenv() { return Map.of(); }
  @SuppressWarnings("removal")
  static SecurityManager getSecurityManager() { return null; }
  static boolean allowSecurityManager() { return false; }
}

class Runtime_Patch {
  static List<Thread> shutdownHooks;

  int availableProcessors() { return 1; }
  long maxMemory() { return Heap.limit(); }
  long totalMemory() { return Heap.limit(); }
  long freeMemory() { return Heap.limit() - Heap.used(); }
  void gc() { Heap.collect(); }
  void runFinalization() {}
  void halt(int code) { Os.exit(code); }

  void addShutdownHook(Thread hook) {
    if (shutdownHooks == null) shutdownHooks = new ArrayList<>();
    shutdownHooks.add(hook);
  }

  boolean removeShutdownHook(Thread hook) {
    return shutdownHooks != null && shutdownHooks.remove(hook);
  }

  void exit(int code) {
    while (shutdownHooks != null && !shutdownHooks.isEmpty()) shutdownHooks.removeFirst().runToEnd();
    Os.exit(code);
  }
}

class Object_Patch {
  void wait0(long millis) {
    if (millis == 0) throw Platform.deadlock();
    Os.sleep(java.util.concurrent.TimeUnit.MILLISECONDS.toNanos(millis));
  }
}

class Throwable_Patch {
  static StackTraceElement[] UNASSIGNED_STACK;
  StackTraceElement[] stackTrace;
  Object backtrace;

  Throwable fillInStackTrace() {
    VM.recordStack(traceKey(this));
    backtrace = CallStack.current();
    if (stackTrace != null) stackTrace = UNASSIGNED_STACK;
    return (Throwable) (Object) this;
  }

  static int traceKey(Object thrown) { return thrown instanceof StackOverflowError ? 0 : VM.address(thrown); }

  native void original$printStackTrace(PrintStream stream);

  /** Most programs keep no frames, so the host writes them. It does so only to standard error. */
  void printStackTrace(PrintStream stream) {
    if (stream != System.err || (stackTrace != null && stackTrace.length > 0)) {
      original$printStackTrace(stream);
      return;
    }
    Throwable each = (Throwable) (Object) this;
    // Causes can form a cycle.
    for (int depth = 0; each != null && depth < 16; depth++, each = each.getCause()) {
      if (depth > 0) stream.print("Caused by: ");
      stream.println(each);
      VM.printStack(traceKey(each));
      for (Throwable suppressed : each.getSuppressed()) {
        stream.print("\tSuppressed: ");
        stream.println(suppressed);
      }
    }
  }

  StackTraceElement[] getOurStackTrace() {
    if (stackTrace == UNASSIGNED_STACK && backtrace != null) stackTrace = CallStack.elementsOf((int[]) backtrace);
    return stackTrace == null ? UNASSIGNED_STACK : stackTrace;
  }
}

class NullPointerException_Patch {
  String getExtendedNPEMessage() { return null; }
}

class ThreadLocal_Patch {
  static final boolean TRACE_VTHREAD_LOCALS = false;

  static boolean traceVirtualThreadLocals() { return false; }
  static void dumpStackIfVirtualThread() {}
}
