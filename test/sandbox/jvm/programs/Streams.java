import java.io.*;
import java.nio.*;
import java.nio.charset.StandardCharsets;
import java.text.*;
import java.util.*;

public class Streams {
  public static void main(String[] args) throws Exception {
    Scanner in = new Scanner(System.in).useLocale(new Locale("en", "US"));
    System.out.println(in.nextInt() * in.nextLong() + in.nextLine() + in.nextDouble() + in.nextBigInteger() + in.next());
    System.out.println(in.hasNextInt() + " " + in.nextInt() + " " + in.hasNext());
    System.out.println(new Scanner("1,5;x").useLocale(Locale.GERMANY).useDelimiter(";").nextDouble());
    BufferedReader reader = new BufferedReader(new InputStreamReader(new ByteArrayInputStream("é 1\r\nz".getBytes("UTF-8"))));
    System.out.println(new StringTokenizer(reader.readLine()).countTokens() + reader.readLine() + reader.readLine());
    StreamTokenizer tokens = new StreamTokenizer(new StringReader("-1.5 word"));
    while (tokens.nextToken() != StreamTokenizer.TT_EOF) System.out.print(tokens.sval == null ? tokens.nval : tokens.sval);

    for (char half : "😀é".toCharArray()) System.out.print(half);

    PrintWriter out = new PrintWriter(new BufferedWriter(new OutputStreamWriter(new FileOutputStream(FileDescriptor.out))));
    out.printf("%n%5d|%-5s|%05.2f|%,d|%x|%e|%b|%c|%10.3g|%S|%%%n", 42, "é", Math.PI, 1234567890L, -1, 1e-7, true, '漢', 12345.678, "ß");
    out.println(String.format(Locale.GERMANY, "%,.2f", 1234.5) + String.format(Locale.ROOT, " %.0f %.20f", 2.5, 0.1));
    out.println(new DecimalFormat("#,##0.00").format(-1234.565) + " " + new DecimalFormat("0.###E0").format(12345));
    out.println(new DecimalFormat().format(1e6 / 3) + " " + NumberFormat.getPercentInstance().format(0.256));
    out.println(NumberFormat.getCurrencyInstance(Locale.US).format(12.5) + NumberFormat.getInstance().parse("1,234.5"));
    out.println(MessageFormat.format("{0} of {1}", 1000, "x") + 1.0f / 3 + " " + 1e21 + " " + Double.MIN_VALUE + " " + 100.0);
    out.println(Double.parseDouble("1e-3") + Float.parseFloat("0x1p3") + " " + Long.toString(-255, 16) + Integer.toBinaryString(5));

    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new DataOutputStream(bytes).writeLong(0x0102030405060708L);
    DataInputStream data = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    out.println(data.readInt() + " " + data.readShort() + " " + ByteBuffer.wrap(bytes.toByteArray()).getInt(4));
    out.println(Base64.getEncoder().encodeToString("ü".getBytes(StandardCharsets.UTF_16LE)) + new UUID(1, 2));
    out.println(HexFormat.of().formatHex(java.security.MessageDigest.getInstance("SHA-256").digest(new byte[1])));
    out.println(HexFormat.of().formatHex(java.security.MessageDigest.getInstance("MD5").digest(new byte[70])));
    out.println(new File("missing.txt").exists() + " " + java.nio.file.Files.exists(java.nio.file.Path.of("a", "b")));
    out.close();
  }
}
