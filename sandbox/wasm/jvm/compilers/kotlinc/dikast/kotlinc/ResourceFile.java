package dikast.kotlinc;

import com.intellij.openapi.vfs.VirtualFile;
import com.intellij.openapi.vfs.VirtualFileSystem;
import dikast.rt.Resources;
import java.io.InputStream;
import java.io.OutputStream;

/** A class file among the host's resources, or its folder if `name` is empty. */
final class ResourceFile extends VirtualFile {
  private final String folder;
  private final String name;

  ResourceFile(String folder, String name) {
    this.folder = folder;
    this.name = name;
  }

  public String getName() { return name + ".class"; }
  public String getPath() { return "/" + folder + getName(); }
  public boolean isDirectory() { return name.isEmpty(); }
  public boolean isWritable() { return false; }
  public boolean isValid() { return true; }
  public VirtualFile getParent() { return new ResourceFile(folder, ""); }
  public VirtualFile[] getChildren() { return new VirtualFile[0]; }
  public byte[] contentsToByteArray() { return Resources.read(folder + name); }
  public InputStream getInputStream() { return Resources.open(folder + name); }
  public long getLength() { return contentsToByteArray().length; }
  public long getTimeStamp() { return 0; }
  public void refresh(boolean inBackground, boolean recursively, Runnable then) {}
  public VirtualFileSystem getFileSystem() { throw new UnsupportedOperationException(); }
  public OutputStream getOutputStream(Object by, long stamp, long time) { throw new UnsupportedOperationException(); }
  public int hashCode() { return name.hashCode(); }
  public boolean equals(Object other) { return other instanceof ResourceFile file && file.getPath().equals(getPath()); }

  public VirtualFile findChild(String child) {
    ResourceFile file = new ResourceFile(folder, child.substring(0, child.lastIndexOf('.')));
    return file.contentsToByteArray() == null ? null : file;
  }
}
