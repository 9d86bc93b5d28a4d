// The compiler computes these with an interpreter of its own.
const val A = Int.MAX_VALUE / 2
const val B = Long.MAX_VALUE shr 2
const val C = "abc".length + 'a'.code
const val D = 1e9.toInt() + 7
const val E = Double.POSITIVE_INFINITY
const val F = 5u
const val G = ULong.MAX_VALUE
const val H = "$A $F $E ${'c' + 1} ${Math.PI} ${Integer.MAX_VALUE}" + true
const val I = (1 shl 20).inv() xor -3 % 2
const val J = kotlin.math.PI * 2
const val K = !(A > 3 && B < 2)
enum class X { P }
val L = X.P.name
object O { const val M = 3.toLong() * Char.MAX_VALUE.code + Int.SIZE_BITS + Byte.MIN_VALUE }
annotation class N(val a: IntArray, val k: kotlin.reflect.KClass<*>, val e: X)
@N([1, A], String::class, X.P) class Z
fun main() {
  println(listOf(A, B, C, D, E, F, G, H, I, J, K, L, O.M))
  println(listOf(1u + 2u, "a" + 1u, "x"[0], "${X.P} ${Unit} ${O::M.name}", Int.MAX_VALUE.toString(), 1..2))
  println(listOf(1 / 2.0, "a" == "b", Int.Companion.MIN_VALUE, UInt.MAX_VALUE.toString(), "a".plus(2), 7.floorDiv(2), 'a'.compareTo('b'), "  a".trimIndent()))
  class Local
  println(Local::class.simpleName + ::main.name + Z::class.java.simpleName + arrayOf(1).isArrayOf<Int>())
}
