package dikast.kotlinc;

import dikast.rt.Platform;
import dikast.vm.Heap;

/**
 * Runs Kotlin's compiler on the host's resources `sources/…` and hands back the class files as results. Messages go
 * to standard error. The exit code is 0 on success and 1 if the sources have errors.
 */
public final class Driver {
  /** A small compilation allocates less than this, so it never waits for the collector. */
  private static final int BYTES_BETWEEN_COLLECTIONS = 64 << 20;

  private static Compiler compiler;

  private Driver() {}

  /** Runs when the pack is built. The snapshot then holds what the compiler has learnt about the libraries. */
  public static void boot() {
    Platform.start();
    compiler = new Compiler();
    if (!compiler.compile("warm-up/")) throw new IllegalStateException("the warm-up failed");
    Heap.collect();
    Heap.setAllowance(BYTES_BETWEEN_COLLECTIONS);
  }

  public static void run() {
    boolean isCompiled = false;
    try {
      isCompiled = compiler.compile("sources/");
    } catch (Throwable crash) {
      Throwable cause = crash;
      while (cause.getCause() != null) cause = cause.getCause();
      if (cause instanceof StackOverflowError) System.err.println("error: the source is nested too deeply");
      else System.err.println("error: the compiler failed: " + cause);
    }
    System.exit(isCompiled ? 0 : 1);
  }
}
