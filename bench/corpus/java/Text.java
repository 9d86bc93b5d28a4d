// Programs that read, write and compute with text and big numbers.
import java.io.*;
import java.math.*;
import java.util.*;

class Input {
  static InputStream numbers(int count) {
    byte[] bytes = new byte[count * 7];
    for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) (i % 70 == 69 ? '\n' : i % 7 == 6 ? ' ' : '1' + Rng.next(9));
    return new ByteArrayInputStream(bytes);
  }
}

class ReadScanner {
  public static void main(String[] args) {
    long total = 0;
    for (Scanner in = new Scanner(Input.numbers(400000)); in.hasNext(); ) total += in.nextInt();
    System.out.println(total);
  }
}

class ReadTokens {
  public static void main(String[] args) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(Input.numbers(2000000)));
    long total = 0;
    for (String line; (line = in.readLine()) != null; )
      for (StringTokenizer tokens = new StringTokenizer(line); tokens.hasMoreTokens(); )
        total += Integer.parseInt(tokens.nextToken());
    System.out.println(total);
  }
}

class ReadSplit {
  public static void main(String[] args) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(Input.numbers(1500000)));
    long total = 0;
    for (String line; (line = in.readLine()) != null; ) for (String word : line.split(" ")) total += Long.parseLong(word);
    System.out.println(total);
  }
}

class WriteNumbers {
  public static void main(String[] args) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintWriter out = new PrintWriter(bytes);
    for (int i = 0; i < 1500000; i++) out.println(i + " " + Rng.next(1000000));
    out.flush();
    System.out.println(bytes.size());
  }
}

class Formatting {
  public static void main(String[] args) {
    long length = 0;
    for (int i = 0; i < 100000; i++) length += String.format("Case #%d: %.6f", i, Rng.next(1000000) / 7.0).length();
    System.out.println(length);
  }
}

class Words {
  public static void main(String[] args) {
    StringBuilder builder = new StringBuilder();
    for (int i = 0; i < 1000000; i++) builder.append((char) ('a' + Rng.next(4)));
    String text = builder.toString();
    Map<String, Integer> counts = new HashMap<>();
    for (int length = 5; length <= 8; length++)
      for (int i = 0; i + length <= text.length(); i++) counts.merge(text.substring(i, i + length), 1, Integer::sum);
    System.out.println(new TreeSet<>(counts.keySet()).higher("cab"));
  }
}

class BigNumbers {
  public static void main(String[] args) {
    BigInteger factorial = BigInteger.ONE, a = BigInteger.ONE, b = BigInteger.ONE;
    for (int i = 2; i <= 15000; i++) factorial = factorial.multiply(BigInteger.valueOf(i));
    for (int i = 0; i < 50000; i++) b = a.add(a = b);
    System.out.println(factorial.toString().length() + " " + factorial.mod(b).gcd(a).bitLength());
  }
}
