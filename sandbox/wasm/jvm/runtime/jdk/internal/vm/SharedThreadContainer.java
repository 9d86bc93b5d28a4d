package jdk.internal.vm;

/** Thread pools register here for thread dumps, which do not exist. */
public class SharedThreadContainer {
  public static SharedThreadContainer create(String name) { return new SharedThreadContainer(); }
  public void start(Thread thread) { thread.start(); }
  public void close() {}
}
