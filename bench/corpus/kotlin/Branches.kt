// Textbook programs whose time depends on how well their branches are predicted, or on small objects.
import kotlin.math.*

object Levenshtein {
  fun main() {
    val n = 7000
    val (a, b) = List(2) { IntArray(n) { Rng.next(26) } }
    var above = IntArray(n + 1)
    var row = IntArray(n + 1)
    for (i in 0..n) {
      for (j in 0..n)
        row[j] = when {
          i == 0 -> j
          j == 0 -> i
          a[i - 1] == b[j - 1] -> above[j - 1]
          else -> 1 + minOf(above[j - 1], above[j], row[j - 1])
        }
      above = row.also { row = above }
    }
    println(above[n])
  }
}

object OpenGrid {
  fun main() {
    val n = 300
    val (dx, dy) = intArrayOf(0, 1, 0, -1) to intArrayOf(1, 0, -1, 0)
    val wall = Array(n) { BooleanArray(n) { Rng.next(100) == 0 } }
    val distance = Array(n) { IntArray(n) }
    val queue = IntArray(n * n)
    var total = 0L
    for (start in 0 until 100) {
      for (row in distance) row.fill(-1)
      queue[0] = start
      distance[0][start] = 0
      var head = 0
      var tail = 1
      while (head < tail) {
        val x = queue[head] shr 10
        val y = queue[head++] and 1023
        for (d in 0..3) {
          val toX = x + dx[d]
          val toY = y + dy[d]
          if (toX !in 0 until n || toY !in 0 until n || wall[toX][toY] || distance[toX][toY] >= 0) continue
          distance[toX][toY] = distance[x][y] + 1
          total += distance[toX][toY]
          queue[tail++] = toX shl 10 or toY
        }
      }
    }
    println(total)
  }
}

object DensePrim {
  fun main() {
    val n = 7000
    val (x, y) = List(2) { IntArray(n) { Rng.next(30000) } }
    val nearest = IntArray(n) { if (it == 0) 0 else Int.MAX_VALUE }
    val used = BooleanArray(n)
    var total = 0L
    repeat(n) {
      var v = -1
      for (j in 0 until n) if (!used[j] && (v < 0 || nearest[j] < nearest[v])) v = j
      used[v] = true
      total += nearest[v]
      for (j in 0 until n) {
        val distance = abs(x[v] - x[j]) + abs(y[v] - y[j])
        if (distance < nearest[j]) nearest[j] = distance
      }
    }
    println(total)
  }
}

object Floyd {
  fun main() {
    val n = 550
    val d = Array(n) { IntArray(n) { Rng.next(1_000_000) } }
    for (k in 0 until n)
      for (i in 0 until n) for (j in 0 until n) if (d[i][k] + d[k][j] < d[i][j]) d[i][j] = d[i][k] + d[k][j]
    println(d.contentDeepHashCode())
  }
}

object RarePairs {
  fun main() {
    val values = IntArray(25_000) { Rng.next(1_000_000) }
    val found = mutableListOf<Int>()
    for (i in values.indices) for (j in 0 until i) if (values[i] + values[j] == 1_000_000) found += i
    println(found.hashCode())
  }
}

object RandomBranches {
  fun main() {
    val values = IntArray(1_000_000) { Rng.next(256) }
    val (low, high) = List(2) { IntArray(256) }
    for (round in 0 until 30) for (value in values) if (value < 128) low[value]++ else high[value] += round
    println(low.contentHashCode() + high.contentHashCode())
  }
}

object SmallLists {
  fun choose(chosen: List<Int>, next: Int): Long =
    if (chosen.size == 6) chosen[2].toLong() * chosen[5] else (next until 36).sumOf { choose(chosen + it, it + 1) }

  fun main() = println(choose(emptyList(), 0))
}
