package java.util.concurrent;

import java.util.List;

/** Runs each task when it is handed over. */
public class ForkJoinPool extends AbstractExecutorService {
  public interface ManagedBlocker {
    boolean block() throws InterruptedException;
    boolean isReleasable();
  }

  private static final ForkJoinPool COMMON = new ForkJoinPool();
  private boolean isShutdown;

  public ForkJoinPool() {}
  public ForkJoinPool(int parallelism) {}

  public static ForkJoinPool commonPool() { return COMMON; }
  public static int getCommonPoolParallelism() { return 1; }

  public static void managedBlock(ManagedBlocker blocker) throws InterruptedException {
    while (!blocker.isReleasable() && !blocker.block()) continue;
  }

  public int getParallelism() { return 1; }
  public <T> T invoke(ForkJoinTask<T> task) { return task.invoke(); }
  public void execute(ForkJoinTask<?> task) { task.fork(); }
  public void execute(Runnable task) { submit(task); }
  public <T> ForkJoinTask<T> submit(ForkJoinTask<T> task) { return task.fork(); }
  public <T> ForkJoinTask<T> submit(Callable<T> task) { return ForkJoinTask.adapt(task).fork(); }
  public <T> ForkJoinTask<T> submit(Runnable task, T result) { return ForkJoinTask.adapt(task, result).fork(); }
  public ForkJoinTask<?> submit(Runnable task) { return ForkJoinTask.adapt(task).fork(); }
  public void shutdown() { isShutdown = true; }
  public boolean isShutdown() { return isShutdown; }
  public boolean isTerminated() { return isShutdown; }
  public boolean awaitTermination(long timeout, TimeUnit unit) { return true; }
  public boolean awaitQuiescence(long timeout, TimeUnit unit) { return true; }

  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }
}
