@file:Suppress("UNCHECKED_CAST", "NOTHING_TO_INLINE")
@file:JvmName("Program")

import java.io.*
import java.math.BigDecimal
import java.util.*
import kotlin.collections.ArrayDeque
import kotlin.math.*
import kotlin.properties.Delegates
import kotlin.random.Random
import kotlin.system.exitProcess
import kotlin.time.Duration.Companion.seconds

typealias Grid = Array<IntArray>

const val MOD = 1_000_000_000 + 7
const val NAME = "m" + MOD + 'x' + 1.5 + (1L shl 40)
@JvmField val table = IntArray(5) { it * it }
lateinit var late: String
val lazyValue by lazy(LazyThreadSafetyMode.PUBLICATION) { "lazy" }
var observed by Delegates.observable(0) { property, old, new -> println("${property.name} $old $new") }

@JvmInline
value class Mod(val x: Int) {
  operator fun plus(other: Mod) = Mod((x + other.x) % MOD)
  operator fun times(other: Mod) = Mod((x.toLong() * other.x % MOD).toInt())
}

sealed interface Shape
data class Circle(val radius: Double) : Shape
data class Box<T : Comparable<T>>(val low: T, val high: T) : Shape
data object Empty : Shape

enum class Turn(val step: Int) {
  LEFT(-1) { override fun other() = RIGHT },
  RIGHT(1) { override fun other() = LEFT };

  abstract fun other(): Turn
}

fun interface Monoid<T> { fun combine(a: T, b: T): T }
interface Named { val name: String get() = "named" }
annotation class Marked(val why: String = "")
class Counting(private val inner: MutableList<Int>) : MutableList<Int> by inner, Named

@Marked("test")
open class Tree(val size: Int = 4, vararg start: Int) : Iterable<Int> {
  private val cells = start.copyOf(size)
  var writes = 0
    private set
  constructor(text: String) : this(text.length)
  init { require(size > 0) { "empty" } }
  operator fun get(i: Int) = cells[i]
  operator fun set(i: Int, value: Int) { cells[i] = value; writes++ }
  override fun iterator() = cells.iterator()
  inner class Cursor { fun first() = this@Tree[0] }
  companion object { @JvmStatic fun of(n: Int) = object : Tree(n) { override fun toString() = "tree$size" } }
}

inline fun <reified T> pick(items: List<Any>) = items.filterIsInstance<T>().toTypedArray()
inline fun later(crossinline action: () -> Unit) = Runnable { action() }
infix fun Int.pow(n: Int): Long = if (n == 0) 1 else this * (this pow n - 1)
val String.twice get() = this + this

fun describe(shape: Shape) = when (shape) {
  is Circle if shape.radius > 9 -> "big"
  is Circle -> "%.3f".format(PI * shape.radius.pow(2))
  is Box<*> -> "${shape.low}..${shape.high}"
  Empty -> "$shape"
}

fun firstEven(items: List<Int>): Int? {
  items.forEach { if (it % 2 == 0) return it }
  return null
}

fun main(args: Array<String>) {
  val (a, b) = readln().split(" ").map(String::toInt)
  println(generateSequence(::readLine).flatMap { it.split(Regex("\\s+")) }.sumOf { it.toLong() } + a * b + args.size)
  println(NAME + table.contentToString() + lazyValue + ::late.isInitialized + (Mod(MOD - 1) + Mod(3) * Mod(2)))
  observed += 2
  println(listOf(Circle(1.0), Box("a", "b").copy(high = "c"), Empty).map(::describe))
  println(Turn.entries.map { when (it) { Turn.LEFT -> it.other(); else -> enumValueOf<Turn>("LEFT") } })
  val tree = Tree(3, 5, 6)
  tree[2] += 7
  println("${tree.toList()} ${tree.writes} ${tree.Cursor().first()} ${Tree.of(2)} ${Tree("ab").size} ${tree::class.simpleName}")
  println(pick<String>(listOf(1, "x")).joinToString() + (2 pow 10) + "ab".twice + firstEven(listOf(1, 4)))
  later { println(Counting(mutableListOf(1)).apply { add(2) }.let { it.name + it.sum() }) }.run()
  println(Monoid<Int> { x, y -> x xor y }.combine(5, 3))

  val fibonacci = sequence { var x = 0L; var y = 1L; while (true) { yield(x); x = y.also { y += x } } }
  println(fibonacci.drop(10).take(4).toList())
  val depth = DeepRecursiveFunction<Int, Int> { n -> if (n == 0) 0 else callRecursive(n - 1) + 1 }
  println(depth(50_000))
  var calls = 0
  fun visit(n: Int): Int = if (++calls > 99 || n < 2) 1 else visit(n - 1) + visit(n - 2)
  println("${visit(6)} $calls")

  val grid: Grid = Array(3) { row -> IntArray(3) { row * it } }
  outer@ for (i in grid.indices.reversed()) for (j in 0..<3) { if (grid[i][j] == 2) continue@outer; if (i == 0) break@outer; print(j) }
  for (letter in 'a'..'e' step 2) print(letter.uppercaseChar())
  do calls /= 2 while (calls !in 0..3)
  println(when ("k$calls") { "k1", "k2" -> 1; "k3" -> 2; else -> 3 })
  println("${ULong.MAX_VALUE / 3u} ${(-1).toUInt()} ${(1u..3u).sum()} ${0xF0.countTrailingZeroBits()} ${(-7).mod(3)} ${2.5.roundToInt()}")
  println(try { "x".toInt() } catch (e: NumberFormatException) { e.message } finally { print("finally ") })
  println(runCatching { late.length }.exceptionOrNull()?.message ?: "none")
  println("mississippi".groupingBy { it }.eachCount().toSortedMap().entries.sortedWith(compareBy({ -it.value }, { it.key })))
  println((1..7).windowed(3, 2).zip("abc".toList()).associate { (window, key) -> key to window.fold(1, Int::times) })
  println(ArrayDeque(listOf(1, 2)).apply { addFirst(0) }.runningReduce { x, y -> x + y } + TreeSet(setOf(3, 9)).higher(3))
  println(2.toBigInteger().pow(70) % 1000.toBigInteger() + BigDecimal("1.5").toBigInteger())
  println(listOf(3, 1, 2).stream().map { it * 2 }.sorted(Comparator.reverseOrder()).toList())
  println("${Random(1).nextInt(100)} ${90.seconds} ${java.awt.Point(3, 4).distance(0.0, 0.0)} ${java.time.LocalDate.of(2024, 2, 28).plusDays(2)}")
  println("""
    |raw $a
    |""".trimMargin().padEnd(8, '.'))
  kotlin.concurrent.thread { synchronized(tree) { assert(a < 0) } }.join()
  PrintWriter(System.out).use { with(it) { println(StreamTokenizer(StringReader("7")).run { nextToken(); nval }) } }
  exitProcess(0)
}
