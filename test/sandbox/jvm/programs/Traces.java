import java.io.*;
import java.util.*;

/** Stack traces as the program itself sees them. The library's frames are left out, as the sandbox has none. */
public class Traces {
  static class Failure extends RuntimeException {
    Failure(String message) {
      super(message);
    }
  }

  static void show(String title, StackTraceElement[] frames) {
    StringBuilder line = new StringBuilder(title + ":");
    for (StackTraceElement frame : frames)
      if (frame.getClassName().startsWith("Traces")) line.append(" ").append(frame);
    System.out.println(line);
  }

  static int last(int[] a) {
    return a[a.length];
  }

  static int callersLine() {
    return Thread.currentThread().getStackTrace()[2].getLineNumber();
  }

  static Failure make(int depth) {
    if (depth == 0) return new Failure("deep");
    // Enough garbage for collections while the frames are linked.
    int[] kept = new int[depth < 4 ? 2_000_000 : 1];
    Failure made = make(depth - 1);
    return kept[0] == 0 ? made : null;
  }

  public static void main(String[] args) {
    try {
      System.out.println("before");
      last(new int[args.length]);
    } catch (RuntimeException e) {
      show("inlined into a try", e.getStackTrace());
    }
    try {
      Integer.parseInt("x");
    } catch (NumberFormatException e) {
      show("from the library", e.getStackTrace());
    }
    System.out.println("line " + callersLine());
    Failure failure = make(3);
    show("a recursion", failure.getStackTrace());
    show("filled in again", failure.fillInStackTrace().getStackTrace());
    System.out.println("frames " + make(2000).getStackTrace().length);
    new ArrayList<>(List.of(1, 2)).forEach(each -> {
      show("a callback", new Throwable().getStackTrace());
    });
    StringWriter text = new StringWriter();
    new Error("outer", make(1)).printStackTrace(new PrintWriter(text));
    System.out.print(text);
    failure.setStackTrace(new StackTraceElement[0]);
    failure.printStackTrace(System.out);
  }
}
