package dikast.rt;

import static java.nio.charset.StandardCharsets.UTF_8;

import dikast.vm.Layout;
import dikast.vm.VM;
import dikast.vm.Wasi;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Objects;

/** Files, clocks and arguments, on top of WASI. */
public final class Os {
  public static final int MISSING = 0;
  public static final int DIRECTORY = 3;
  public static final int START = 0;
  public static final int CURRENT = 1;

  private static final int ROOT = 3;
  private static final int CREATE = 1;
  private static final int TRUNCATE = 8;
  private static final long RIGHT_TO_READ = 2;
  private static final long RIGHT_TO_WRITE = 64;
  private static final int BAD_DESCRIPTOR = 8;
  private static final int NO_ENTRY = 44;
  private static final int NO_SPACE = 51;
  private static final int READ_ONLY = 69;
  /** Room for the arguments and results of one call. The collector never moves it. */
  private static final long[] SCRATCH = new long[12];

  private Os() {}

  public static int pointer(Object array) {
    return VM.address(array) + Layout.ELEMENTS;
  }

  /** Returns -1 at the end of the file. */
  public static int read(int fd, byte[] bytes, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    if (length == 0) return 0;
    int at = vector(bytes, offset, length);
    check(Wasi.fd_read(fd, at, 1, at + 8));
    int count = VM.getInt(at + 8);
    return count == 0 ? -1 : count;
  }

  public static int read(int fd) throws IOException {
    byte[] one = new byte[1];
    return read(fd, one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  public static void write(int fd, byte[] bytes, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    if (length == 0) return;
    int at = vector(bytes, offset, length);
    check(Wasi.fd_write(fd, at, 1, at + 8));
  }

  public static int openForReading(String path) throws FileNotFoundException {
    return open(path, path.getBytes(UTF_8), 0, RIGHT_TO_READ, 0);
  }

  public static int openForWriting(String path, boolean append) throws FileNotFoundException {
    return open(path, path.getBytes(UTF_8), append ? CREATE : CREATE | TRUNCATE, RIGHT_TO_WRITE, append ? 1 : 0);
  }

  public static void close(int fd) {
    Wasi.fd_close(fd);
  }

  /** Returns the new position, or -1 for a pipe. */
  public static long seek(int fd, long offset, int from) {
    return Wasi.fd_seek(fd, offset, from, pointer(SCRATCH)) == 0 ? SCRATCH[0] : -1;
  }

  public static long size(int fd) {
    return Wasi.fd_filestat_get(fd, pointer(SCRATCH)) == 0 ? SCRATCH[4] : 0;
  }

  public static long size(String path) {
    return describe(path.getBytes(UTF_8)) ? SCRATCH[4] : 0;
  }

  /** WASI's file type, or MISSING. */
  public static int type(String path) {
    return describe(path.getBytes(UTF_8)) ? Math.max(1, (int) SCRATCH[2] & 0xff) : MISSING;
  }

  public static boolean delete(String path) {
    return unlink(path.getBytes(UTF_8));
  }

  public static long wallNanos() {
    return clock(0);
  }

  public static long elapsedNanos() {
    return clock(1);
  }

  /** The program is charged for the time. */
  public static void sleep(long nanos) {
    if (nanos <= 0) return;
    int at = pointer(SCRATCH);
    VM.fill(at, 0, 48);
    VM.putInt(at + 16, 1);
    VM.putLong(at + 24, nanos);
    Wasi.poll_oneoff(at, at + 48, 1, at + 80);
  }

  /** The arguments after the program's name. */
  public static String[] arguments() {
    int at = pointer(SCRATCH);
    if (Wasi.args_sizes_get(at, at + 4) != 0) return new String[0];
    return arguments(new int[VM.getInt(at)], new byte[VM.getInt(at + 4)]);
  }

  public static void exit(int code) {
    Wasi.proc_exit(code);
    VM.trap();
  }

  private static String[] arguments(int[] pointers, byte[] text) {
    Wasi.args_get(pointer(pointers), pointer(text));
    String[] arguments = new String[pointers.length - 1];
    for (int i = 1; i < pointers.length; i++) {
      int start = pointers[i] - pointer(text);
      int end = i + 1 < pointers.length ? pointers[i + 1] - pointer(text) : text.length;
      arguments[i - 1] = new String(text, start, end - start - 1, UTF_8);
    }
    return arguments;
  }

  private static long clock(int id) {
    Wasi.clock_time_get(id, 0, pointer(SCRATCH));
    return SCRATCH[0];
  }

  private static int vector(byte[] bytes, int offset, int length) {
    int at = pointer(SCRATCH);
    VM.putInt(at, pointer(bytes) + offset);
    VM.putInt(at + 4, length);
    return at;
  }

  private static boolean describe(byte[] path) {
    return Wasi.path_filestat_get(ROOT, 0, pointer(path), path.length, pointer(SCRATCH)) == 0;
  }

  private static boolean unlink(byte[] path) {
    return Wasi.path_unlink_file(ROOT, pointer(path), path.length) == 0;
  }

  private static int open(String name, byte[] path, int flags, long rights, int fdFlags) throws FileNotFoundException {
    int at = pointer(SCRATCH);
    int error = Wasi.path_open(ROOT, 0, pointer(path), path.length, flags, rights, 0, fdFlags, at);
    if (error != 0) throw new FileNotFoundException(name + " (" + reason(error) + ")");
    return VM.getInt(at);
  }

  private static void check(int error) throws IOException {
    if (error != 0) throw new IOException(reason(error));
  }

  private static String reason(int error) {
    return switch (error) {
      case BAD_DESCRIPTOR -> "Stream Closed";
      case NO_ENTRY -> "No such file or directory";
      case NO_SPACE -> "No space left on device";
      case READ_ONLY -> "Read-only file system";
      default -> "Input/output error " + error;
    };
  }
}
