// Programs that compute in arrays. Each object with a main function is one program of bench/java.ts.
import kotlin.math.*

object Rng {
  var state = 88172645463325252L

  fun next(bound: Int): Int {
    state = state xor (state shl 13)
    state = state xor (state ushr 7)
    state = state xor (state shl 17)
    return ((state ushr 33) % bound).toInt()
  }
}

object SmallestFactors {
  fun main() {
    val n = 20_000_000
    val factor = IntArray(n + 1)
    for (i in 2..n) if (factor[i] == 0) for (j in i..n step i) if (factor[j] == 0) factor[j] = i
    println(factor.sumOf { it.toLong() })
  }
}

object Coins {
  const val MOD = 1_000_000_007

  fun main() {
    val coins = IntArray(100) { 1 + Rng.next(1000) }
    val ways = IntArray(1_000_001).also { it[0] = 1 }
    for (sum in 1..ways.lastIndex) for (coin in coins) if (coin <= sum) ways[sum] = (ways[sum] + ways[sum - coin]) % MOD
    println(ways.last())
  }
}

object CommonSubsequence {
  fun main() {
    val (a, b) = List(2) { buildString { repeat(6000) { append('a' + Rng.next(26)) } } }
    val best = Array(a.length + 1) { IntArray(b.length + 1) }
    for (i in a.indices)
      for (j in b.indices) best[i + 1][j + 1] = if (a[i] == b[j]) best[i][j] + 1 else max(best[i][j + 1], best[i + 1][j])
    println(best.last().last())
  }
}

object Intervals {
  fun main() {
    val n = 900
    val sums = LongArray(n) { Rng.next(1000).toLong() }.runningFold(0L, Long::plus).toLongArray()
    val cost = Array(n) { LongArray(n + 1) }
    for (from in n - 2 downTo 0)
      for (to in from + 2..n) {
        var least = Long.MAX_VALUE
        for (middle in from + 1 until to) least = min(least, cost[from][middle] + cost[middle][to])
        cost[from][to] = least + sums[to] - sums[from]
      }
    println(cost[0][n])
  }
}

object Binomials {
  @JvmInline
  value class Modular(val value: Long) {
    operator fun plus(other: Modular) = Modular((value + other.value) % 998244353)
    operator fun times(other: Modular) = Modular(value * other.value % 998244353)
    fun power(n: Int): Modular = if (n == 0) Modular(1) else (this * this).power(n / 2).let { if (n % 2 == 1) it * this else it }
  }

  fun main() {
    var term = Modular(1)
    var sum = Modular(0)
    for (k in 1..1_000_000L) {
      term *= Modular(2_000_001 - k) * Modular(k).power(998244351)
      sum += term
    }
    println(sum.value)
  }
}

object Divisors {
  tailrec fun gcd(a: Long, b: Long): Long = if (b == 0L) a else gcd(b, a % b)

  fun main() = println((1..3_000_000).sumOf { gcd(Rng.next(1 shl 30).toLong(), Rng.next(1 shl 30).toLong()) })
}

object Submasks {
  fun main() {
    val n = 17
    val score = LongArray(1 shl n) { Rng.next(1000).toLong() * it.countOneBits() }
    for (mask in score.indices) {
      var part = mask
      while (part > 0) {
        score[mask] = maxOf(score[mask], score[part] + score[mask xor part])
        part = (part - 1) and mask
      }
    }
    println(score.last())
  }
}

object Elimination {
  fun main() {
    val n = 900
    val rows = Array(n) { DoubleArray(n + 1) { Rng.next(1000) - 500.0 } }
    for (i in 0 until n) {
      val best = (i until n).maxBy { abs(rows[it][i]) }
      val pivot = rows[best].also { rows[best] = rows[i] }
      rows[i] = pivot
      for (row in rows) {
        if (row === pivot) continue
        val factor = row[i] / pivot[i]
        for (j in i..n) row[j] -= factor * pivot[j]
      }
    }
    println(rows[0][n] / rows[0][0])
  }
}

object RangeMinimum {
  const val SIZE = 1 shl 18
  val tree = IntArray(2 * SIZE)

  fun query(node: Int, low: Int, high: Int, from: Int, to: Int): Int = when {
    to <= low || high <= from -> Int.MAX_VALUE
    from <= low && high <= to -> tree[node]
    else -> min(query(2 * node, low, (low + high) / 2, from, to), query(2 * node + 1, (low + high) / 2, high, from, to))
  }

  fun main() {
    var total = 0L
    repeat(800_000) {
      var node = SIZE + Rng.next(SIZE)
      tree[node] = Rng.next(1000000)
      while (node > 1) {
        node /= 2
        tree[node] = min(tree[2 * node], tree[2 * node + 1])
      }
      val from = Rng.next(SIZE)
      total += query(1, 0, SIZE, from, from + 1 + Rng.next(SIZE - from))
    }
    println(total)
  }
}

object Ancestors {
  fun main() {
    val n = 200_000
    val up = mutableListOf(IntArray(n) { max(0, it - 1 - Rng.next(10)) })
    repeat(16) { up += up.last().let { half -> IntArray(n) { half[half[it]] } } }
    var total = 0L
    repeat(2_000_000) {
      val steps = Rng.next(30000)
      total += up.foldIndexed(Rng.next(n)) { bit, node, jump -> if (steps shr bit and 1 == 1) jump[node] else node }
    }
    println(total)
  }
}

object Life {
  fun main() {
    val n = 200
    var cells = Array(n) { BooleanArray(n) { Rng.next(3) == 0 } }
    repeat(200) {
      cells = Array(n) { x ->
        BooleanArray(n) { y ->
          var near = 0
          for (i in x - 1..x + 1) for (j in y - 1..y + 1) if (i in 0 until n && j in 0 until n && cells[i][j]) near++
          near == 3 || near == 4 && cells[x][y]
        }
      }
    }
    println(cells.sumOf { row -> row.count { it } })
  }
}

object Increasing {
  fun main() {
    val ends = IntArray(100_000)
    var length = 0
    repeat(5_000_000) {
      val value = Rng.next(1 shl 30)
      val at = ends.binarySearch(value, 0, length).let { if (it < 0) it.inv() else it }
      ends[at] = value
      if (at == length) length++
    }
    println(length)
  }
}

object ClosestPairs {
  fun main() {
    val (xs, ys) = List(2) { DoubleArray(12000) { Rng.next(1000000) / 7.0 } }
    var sum = 0.0
    for (i in xs.indices) for (j in 0 until i) sum += sqrt((xs[i] - xs[j]).pow(2) + (ys[i] - ys[j]).pow(2))
    println(sum.roundToLong())
  }
}
