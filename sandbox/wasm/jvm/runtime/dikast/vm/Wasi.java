package dikast.vm;

/** Functions of WASI preview 1. Pointers are addresses in linear memory, and results are error numbers. */
public final class Wasi {
  private Wasi() {}

  public static native int args_sizes_get(int count, int bytes);
  public static native int args_get(int pointers, int buffer);
  public static native int clock_time_get(int clock, long precision, int result);
  public static native int poll_oneoff(int subscriptions, int events, int count, int result);
  public static native int fd_read(int fd, int vectors, int count, int result);
  public static native int fd_write(int fd, int vectors, int count, int result);
  public static native int fd_seek(int fd, long offset, int whence, int result);
  public static native int fd_filestat_get(int fd, int result);
  public static native int fd_close(int fd);
  public static native int path_filestat_get(int fd, int flags, int path, int length, int result);
  public static native int path_unlink_file(int fd, int path, int length);
  public static native int path_open(
      int fd, int lookup, int path, int length, int flags, long rights, long inherited, int fdFlags, int result);
  public static native void proc_exit(int code);
}
