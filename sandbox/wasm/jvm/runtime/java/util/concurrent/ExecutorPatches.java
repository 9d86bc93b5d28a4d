package java.util.concurrent;

// There is one thread, so a task runs when it is handed over.

class ThreadPoolExecutor_Patch {
  native void reject(Runnable task);

  void execute(Runnable task) {
    java.util.Objects.requireNonNull(task);
    if (((ThreadPoolExecutor) (Object) this).isShutdown()) reject(task);
    else new Thread(task, "pool-1-thread-1").start();
  }
}

class Executors_Patch {
  /** The original registers a cleaner. */
  static ExecutorService newSingleThreadExecutor(ThreadFactory threads) {
    return Executors.newFixedThreadPool(1, threads);
  }
}

class ForkJoinTask_Patch {
  volatile int status;

  native int doExec();
  boolean tryUnfork() { return false; }

  ForkJoinTask<?> fork() {
    doExec();
    return (ForkJoinTask<?>) (Object) this;
  }

  int awaitDone(int how, long deadline) {
    if (status >= 0) throw dikast.rt.Platform.deadlock();
    return status;
  }
}

class CompletableFuture_Patch {
  static final boolean USE_COMMON_POOL = true;
}
