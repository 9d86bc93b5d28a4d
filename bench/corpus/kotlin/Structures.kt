// Programs that use objects and collections.
import java.util.PriorityQueue
import java.util.TreeSet

object ShortestPaths {
  fun main() {
    val n = 200_000
    val edges = List(n) { List(4) { Rng.next(n) to Rng.next(1000000) } }
    val distance = LongArray(n) { Long.MAX_VALUE }
    val queue = PriorityQueue<Pair<Long, Int>>(compareBy { it.first })
    queue += 0L to 0
    while (queue.isNotEmpty()) {
      val (length, node) = queue.poll()
      if (length >= distance[node]) continue
      distance[node] = length
      for ((next, weight) in edges[node]) queue += length + weight to next
    }
    println(distance.contentHashCode())
  }
}

object Maze {
  data class Cell(val x: Int, val y: Int)

  fun main() {
    val n = 800
    val open = List(n) { BooleanArray(n) { Rng.next(6) > 0 } }
    val steps = hashMapOf(Cell(9, 9) to 0)
    val queue = ArrayDeque(steps.keys)
    while (queue.isNotEmpty()) {
      val at = queue.removeFirst()
      for (next in listOf(at.copy(x = at.x + 1), at.copy(x = at.x - 1), at.copy(y = at.y + 1), at.copy(y = at.y - 1))) {
        if (next.x !in 0 until n || next.y !in 0 until n || !open[next.x][next.y] || next in steps) continue
        steps[next] = steps.getValue(at) + 1
        queue += next
      }
    }
    println(steps.values.sum())
  }
}

object SpanningTree {
  data class Edge(val from: Int, val to: Int, val weight: Int)

  fun main() {
    val parent = IntArray(200_000) { it }
    fun find(x: Int): Int = if (parent[x] == x) x else find(parent[x]).also { parent[x] = it }
    val edges = List(600_000) { Edge(Rng.next(parent.size), Rng.next(parent.size), Rng.next(1 shl 30)) }
    var total = 0L
    for ((from, to, weight) in edges.sortedBy { it.weight }) {
      if (find(from) != find(to)) total += weight
      parent[find(from)] = find(to)
    }
    println(total)
  }
}

object Matching {
  fun main() {
    val n = 12000
    val edges = Array(n) { MutableList(4) { Rng.next(n) } }
    val partner = IntArray(n) { -1 }
    val seen = IntArray(n) { -1 }
    fun augment(node: Int, round: Int): Boolean {
      if (seen[node] == round) return false
      seen[node] = round
      val free = edges[node].firstOrNull { partner[it] < 0 || augment(partner[it], round) } ?: return false
      partner[free] = node
      return true
    }
    println((0 until n).count { augment(it, it) })
  }
}

object DeepTree {
  fun main() {
    val children = List(300_000) { mutableListOf<Int>() }
    for (i in 1 until children.size) children[maxOf(0, i - 1 - Rng.next(3))] += i
    val height = DeepRecursiveFunction<Int, Int> { node -> 1 + (children[node].maxOfOrNull { callRecursive(it) } ?: 0) }
    println((1..10).sumOf { height(0) })
  }
}

object Collatz {
  val known = mutableMapOf(1L to 0)

  fun steps(n: Long): Int = known.getOrPut(n) { 1 + steps(if (n % 2 == 0L) n / 2 else 3 * n + 1) }

  fun main() = println((1..600_000L).maxOf(::steps))
}

object Grouping {
  fun main() {
    val values = List(1_000_000) { Rng.next(100_000) }
    val counts = values.groupingBy { it }.eachCount()
    val groups = values.groupBy { it % 1000 }.mapValues { (_, group) -> group.distinct().size }
    println("${counts.maxBy { it.value }} ${groups.values.sum()}")
  }
}

object Chains {
  fun main() {
    val values = List(100_000) { Rng.next(1000) }
    println((1..60).sumOf { k -> values.map { it * k }.filter { it % 3 != 0 }.zipWithNext { a, b -> a xor b }.sum().toLong() })
  }
}

object Generators {
  fun orders(rest: List<Int>): Sequence<List<Int>> = sequence {
    if (rest.isEmpty()) yield(rest)
    for (first in rest) yieldAll(orders(rest - first).map { it + first })
  }

  fun main() = println(orders((1..9).toList()).count { it[0] < it[4] })
}

object Neighbours {
  fun main() {
    val set = TreeSet(listOf(0L, 1L shl 30))
    var total = 0L
    repeat(400_000) {
      val x = 1L + Rng.next(1_000_000_000)
      total += set.higher(x)!! - set.lower(x)!!
      set += x
    }
    println(total)
  }
}

object Ranking {
  data class Team(val name: String, val solved: Int, val penalty: Int)

  fun main() {
    val teams = List(300_000) { Team("team${Rng.next(1000000)}", Rng.next(13), Rng.next(2000)) }
    println(teams.sortedWith(compareByDescending<Team> { it.solved }.thenBy { it.penalty }.thenBy { it.name })[1000])
  }
}

object Trie {
  class Node {
    val next = arrayOfNulls<Node>(2)
  }

  fun main() {
    val root = Node()
    var total = 0L
    repeat(200_000) {
      val value = Rng.next(1 shl 28)
      var node = root
      for (bit in 27 downTo 0) node = node.next[value shr bit and 1] ?: Node().also { node.next[value shr bit and 1] = it }
      node = root
      for (bit in 27 downTo 0) {
        val own = value shr bit and 1
        node = node.next[1 - own]?.also { total += 1 shl bit } ?: node.next[own]!!
      }
    }
    println(total)
  }
}

object Interpreter {
  sealed interface Term
  class Constant(val value: Long) : Term
  class Sum(val left: Term, val right: Term) : Term
  class Product(val left: Term, val right: Term) : Term
  object Variable : Term

  fun random(depth: Int): Term = when {
    depth == 0 -> if (Rng.next(2) == 0) Variable else Constant(Rng.next(100).toLong())
    Rng.next(2) == 0 -> Sum(random(depth - 1), random(depth - 1))
    else -> Product(random(depth - 1), random(depth - 1))
  }

  fun Term.at(x: Long): Long = when (this) {
    is Constant -> value
    is Sum -> left.at(x) + right.at(x)
    is Product -> left.at(x) * right.at(x)
    Variable -> x
  }

  fun main() {
    val term = random(9)
    println((1..80_000L).sumOf { term.at(it) })
  }
}

object Hull {
  data class Point(val x: Long, val y: Long) {
    operator fun minus(other: Point) = Point(x - other.x, y - other.y)
    infix fun cross(other: Point) = x * other.y - y * other.x
  }

  fun main() {
    val points = List(400_000) { Point(Rng.next(1000000).toLong(), Rng.next(1000000).toLong()) }
    val hull = ArrayList<Point>()
    for (point in points.sortedWith(compareBy({ it.x }, { it.y }))) {
      while (hull.size > 1 && (hull.last() - hull[hull.size - 2]) cross (point - hull.last()) <= 0) hull.removeAt(hull.lastIndex)
      hull += point
    }
    println(hull.size)
  }
}
