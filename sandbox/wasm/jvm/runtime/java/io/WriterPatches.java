package java.io;

import java.nio.charset.Charset;
import sun.nio.cs.UTF_8;

// Programs print many short pieces. These shortcuts leave out the locks and layers that HotSpot would inline.

abstract class PrintWriter_Patch {
  native void implWrite(String text, int from, int length);
  native void implNewLine();
  abstract void print(String text);
  abstract void print(int number);
  abstract void print(long number);

  void write(String text, int from, int length) { implWrite(text, from, length); }
  void newLine() { implNewLine(); }
  void println(String text) { print(text); ((PrintWriter) (Object) this).println(); }
  void println(int number) { print(number); ((PrintWriter) (Object) this).println(); }
  void println(long number) { print(number); ((PrintWriter) (Object) this).println(); }
}

class BufferedWriter_Patch {
  char[] cb;
  int nChars;
  int nextChar;

  native void implWrite(String text, int from, int length) throws IOException;

  void write(String text, int from, int length) throws IOException {
    if (cb == null || length <= 0 || length >= nChars - nextChar) {
      implWrite(text, from, length);
      return;
    }
    if (length == 1) cb[nextChar] = text.charAt(from);
    else text.getChars(from, from + length, cb, nextChar);
    nextChar += length;
  }
}

class PrintStream_Patch {
  boolean autoFlush;
  Charset charset;

  native void ensureOpen() throws IOException;
  native void original$implWrite(String text) throws IOException;
  native void original$implWriteln(String text) throws IOException;

  void implWrite(String text) throws IOException {
    if (!writeDirectly(text, false)) original$implWrite(text);
  }

  void implWriteln(String text) throws IOException {
    if (!writeDirectly(text, true)) original$implWriteln(text);
  }

  /** Not for subclasses, which see each write, or for half of a surrogate pair, which the encoder must remember. */
  boolean writeDirectly(String text, boolean endsLine) throws IOException {
    if (((Object) this).getClass() != PrintStream.class || charset != UTF_8.INSTANCE) return false;
    int length = text.length();
    if (length > 0 && (Character.isSurrogate(text.charAt(0)) || Character.isSurrogate(text.charAt(length - 1))))
      return false;
    ensureOpen();
    OutputStream target = ((PrintStream) (Object) this).out;
    byte[] bytes = (endsLine ? text.concat("\n") : text).getBytes(charset);
    target.write(bytes, 0, bytes.length);
    if (autoFlush) target.flush();
    return true;
  }
}
