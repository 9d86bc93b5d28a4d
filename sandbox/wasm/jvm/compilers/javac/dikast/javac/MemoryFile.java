package dikast.javac;

import dikast.rt.Resources;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.net.URI;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.NestingKind;
import javax.tools.JavaFileObject;

/** A source, a class of the library, or a class that javac writes. */
final class MemoryFile implements JavaFileObject {
  private final String name;
  private final String text;

  private MemoryFile(String name, String text) {
    this.name = name;
    this.text = text;
  }

  static MemoryFile source(String name, String text) { return new MemoryFile(name, text); }
  static MemoryFile classFile(String binaryName) { return new MemoryFile(binaryName, null); }

  public String getName() { return name; }
  public String toString() { return name; }
  public Kind getKind() { return text == null ? Kind.CLASS : Kind.SOURCE; }
  public CharSequence getCharContent(boolean ignoreErrors) { return text; }
  public Reader openReader(boolean ignoreErrors) { return new StringReader(text); }
  public InputStream openInputStream() { return Resources.open(MemoryFileManager.LIBRARY + name.replace('.', '/')); }
  public NestingKind getNestingKind() { return null; }
  public Modifier getAccessLevel() { return null; }
  public long getLastModified() { return 0; }
  public boolean delete() { return false; }
  public URI toUri() { throw new UnsupportedOperationException(); }
  public Writer openWriter() { throw new UnsupportedOperationException(); }

  /** A public class may have any name, because contestants do not choose the name of a pasted source. */
  public boolean isNameCompatible(String simpleName, Kind kind) {
    return kind == getKind() && (!simpleName.endsWith("-info") || name.endsWith(simpleName + kind.extension));
  }

  public OutputStream openOutputStream() {
    return new ByteArrayOutputStream() {
      @Override
      public void close() { Resources.result(name.replace('.', '/'), toByteArray()); }
    };
  }
}
