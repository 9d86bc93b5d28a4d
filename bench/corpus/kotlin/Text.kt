// Programs that read, write and compute with text and big numbers.
import java.math.BigInteger

object Letters {
  fun word(length: Int, letters: Int) = String(CharArray(length) { 'a' + Rng.next(letters) })
}

object SplitLines {
  fun main() {
    val bytes = ByteArray(14_000_000) { (if (it % 70 == 69) '\n' else if (it % 7 == 6) ' ' else '1' + Rng.next(9)).code.toByte() }
    println(bytes.inputStream().bufferedReader().lineSequence().sumOf { line -> line.split(" ").map { it.toLong() }.sum() })
  }
}

object JoinNumbers {
  fun main() = println((1..20).sumOf { List(100_000) { Rng.next(1_000_000_000) }.joinToString(" ").length })
}

object Anagrams {
  fun main() = println(List(400_000) { Letters.word(8, 10) }.groupBy { it.toList().sorted().joinToString("") }.size)
}

object Patterns {
  fun main() {
    val text = Letters.word(1_000_000, 4)
    println(listOf("a+b+c", "(ab|cd){2,}", "d[abc]*?dd", "(.)\\1\\1").map { Regex(it).findAll(text).count() })
  }
}

object Palindromes {
  fun main() = println((1..4_000_000).count { "$it".let { digits -> digits == digits.reversed() } })
}

object BigSums {
  fun main() {
    var (top, bottom) = BigInteger.ZERO to BigInteger.ONE
    for (i in 1..12000) {
      top = top * i.toBigInteger() + bottom
      bottom *= i.toBigInteger()
    }
    println((top * top / bottom).toString().length)
  }
}
