package dikast.rt;

import dikast.vm.Classes;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.text.DecimalFormat;
import java.util.List;
import java.util.Scanner;
import java.util.stream.Collectors;

/** The start and the end of a submission. */
public final class Launcher {
  private Launcher() {}

  /** Runs once, when the pack is built. */
  public static void boot() throws IOException {
    Platform.start();
    Resources.keep(Platform.TIME_ZONES);
    initializeCommonClasses();
  }

  /** Runs for each test. */
  public static void run() {
    int code = 0;
    try {
      Classes.callMain(Os.arguments());
    } catch (Throwable thrown) {
      Platform.reportUncaught(Thread.currentThread(), thrown);
      code = 1;
    }
    System.exit(code);
  }

  /** Classes that are initialized here are ready in the snapshot, so no test pays for them. */
  private static void initializeCommonClasses() throws IOException {
    Scanner scanner = new Scanner(new ByteArrayInputStream("1 2.5 x\ny\n".getBytes()));
    PrintWriter writer = new PrintWriter(new PrintStream(new ByteArrayOutputStream()));
    writer.printf("%d %.2f %s%s%n", scanner.nextInt(), scanner.nextDouble(), scanner.next(), scanner.nextLine());
    writer.println(new BufferedReader(new InputStreamReader(new ByteArrayInputStream(new byte[1]))).readLine());
    writer.println(new StreamTokenizer(new StringReader("1")).nextToken() + Math.pow(Math.sin(0.5), Math.log(3)));
    writer.println(new BigDecimal(BigInteger.TEN.pow(30)).add(BigDecimal.ONE) + new DecimalFormat("0.0").format(0.5));
    writer.println(List.of("a b".split("\\s+")).stream().map(String::length).sorted().collect(Collectors.toList()));
    writer.println(List.of(Long.valueOf(1), Character.valueOf('a'), Short.valueOf((short) 1), Byte.valueOf((byte) 1)));
    writer.flush();
  }
}
