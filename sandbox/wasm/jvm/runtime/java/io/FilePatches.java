package java.io;

import dikast.rt.Os;
import dikast.rt.Platform;
import dikast.rt.Resources;

class FileDescriptor_Patch {
  int fd;

  static FileDescriptor_Patch of(FileDescriptor descriptor) { return (FileDescriptor_Patch) (Object) descriptor; }
  static long getHandle(int fd) { return -1; }
  static boolean getAppend(int fd) { return false; }
  void sync0() {}

  void close0() {
    if (fd >= 0) Os.close(fd);
    fd = -1;
  }
}

class FileInputStream_Patch {
  FileDescriptor fd;
  /** Set instead of a descriptor for a file of the JDK itself. */
  InputStream resource;

  int number() { return FileDescriptor_Patch.of(fd).fd; }

  void open0(String name) throws FileNotFoundException {
    if (name.startsWith(Platform.HOME + "/")) resource = Resources.open(name.substring(Platform.HOME.length() + 1));
    if (resource == null) FileDescriptor_Patch.of(fd).fd = Os.openForReading(name);
  }

  int read0() throws IOException { return resource != null ? resource.read() : Os.read(number()); }

  int readBytes(byte[] bytes, int offset, int length) throws IOException {
    return resource != null ? resource.read(bytes, offset, length) : Os.read(number(), bytes, offset, length);
  }

  long length0() { return Os.size(number()); }
  long position0() { return Math.max(0, Os.seek(number(), 0, Os.CURRENT)); }
  int available0() { return (int) Math.max(0, length0() - position0()); }

  long skip0(long count) throws IOException {
    if (resource != null) return resource.skip(count);
    if (Os.seek(number(), count, Os.CURRENT) < 0) throw new IOException("Illegal seek");
    return count;
  }

  long transferTo(OutputStream target) throws IOException {
    byte[] rest = ((InputStream) (Object) this).readAllBytes();
    target.write(rest);
    return rest.length;
  }
}

class FileOutputStream_Patch {
  FileDescriptor fd;

  void open0(String name, boolean append) throws FileNotFoundException {
    FileDescriptor_Patch.of(fd).fd = Os.openForWriting(name, append);
  }

  void write(int value, boolean append) throws IOException { writeBytes(new byte[] {(byte) value}, 0, 1, append); }

  void writeBytes(byte[] bytes, int offset, int length, boolean append) throws IOException {
    Os.write(FileDescriptor_Patch.of(fd).fd, bytes, offset, length);
  }
}

class File_Patch {
  java.nio.file.Path toPath() { return dikast.rt.SimplePath.parse(((File) (Object) this).getPath()); }
}

class UnixFileSystem_Patch {
  int getBooleanAttributes0(File file) {
    int type = Os.type(file.getPath());
    if (type == Os.MISSING) return 0;
    return FileSystem.BA_EXISTS | (type == Os.DIRECTORY ? FileSystem.BA_DIRECTORY : FileSystem.BA_REGULAR);
  }

  String canonicalize0(String path) { return dikast.rt.SimplePath.parse(path).normalize().toString(); }
  boolean checkAccess0(File file, int access) { return access == FileSystem.ACCESS_READ && file.exists(); }
  long getLastModifiedTime0(File file) { return 0; }
  long getLength0(File file) { return Os.size(file.getPath()); }
  boolean delete0(File file) { return Os.delete(file.getPath()); }
  boolean createDirectory0(File file) { return false; }
  String[] list0(File file) { return null; }

  boolean createFileExclusively0(String path) throws IOException {
    if (Os.type(path) != Os.MISSING) return false;
    Os.close(Os.openForWriting(path, false));
    return true;
  }
}
