import java.lang.invoke.MethodHandles
import java.nio.ByteOrder

val LONGS = MethodHandles.byteArrayViewVarHandle(LongArray::class.java, ByteOrder.LITTLE_ENDIAN)
val INTS = MethodHandles.byteArrayViewVarHandle(IntArray::class.java, ByteOrder.BIG_ENDIAN)

fun main() {
  val text = "12345678".toByteArray()
  println((LONGS.get(text, 0) as Long).toString(16))
  INTS.set(text, 2, 0x61626364)
  println(String(text) + " " + INTS.getVolatile(text, 4))
  println(runCatching { LONGS.get(text, 1) }.exceptionOrNull())
}
