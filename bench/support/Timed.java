import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;

/**
 * Runs a class's main method, and prints two times in milliseconds to standard error: that of the main thread with the
 * collector's pauses, which is what the program would take on an idle machine, and that of the whole process.
 */
public class Timed {
  public static void main(String[] args) throws Exception {
    Class<?> type = Class.forName(args[0], false, Timed.class.getClassLoader());
    // A Kotlin program is an object, and its main function takes no arguments.
    boolean isObject = type.getFields().length > 0 && type.getFields()[0].getName().equals("INSTANCE");
    Method main = isObject ? type.getMethod("main") : type.getMethod("main", String[].class);
    main.setAccessible(true);
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    if (isObject) main.invoke(type.getField("INSTANCE").get(null));
    else main.invoke(null, (Object) new String[0]);
    double own = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e6;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans())
      own += collector.getCollectionTime();
    System.err.println(own + " " + ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis());
  }
}
