package dikast.vm;

/** How compilers exchange files with the host. A submission's host has no resources and ignores results. */
public final class Host {
  private Host() {}

  /** Returns the size of a resource, or -1 if there is none. Copies it to `target` unless that is 0. */
  public static native int resource(int name, int nameLength, int target);

  public static native void result(int name, int nameLength, int data, int dataLength);
}
