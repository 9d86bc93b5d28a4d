package java.nio;

/** What a view through a VarHandle needs. Unlike `array` and `arrayOffset`, these serve read-only buffers too. */
public class ByteBuffer_Patch {
  public static byte[] bytesOf(ByteBuffer buffer) { return buffer.hb; }
  public static int offsetOf(ByteBuffer buffer) { return buffer.offset; }
  public static boolean refusesWrites(ByteBuffer buffer) { return buffer.isReadOnly; }
}
