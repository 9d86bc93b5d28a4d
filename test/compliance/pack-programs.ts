/**
 * Programs of problems, in each language that comes in a pack.
 *
 * - `validator` accepts the answer or its negative.
 * - `interactor` answers guesses with `lower`, `higher` or `correct`, ten times at most.
 * - `files` adds the numbers in `input.txt`, and writes the sum to `output.txt`.
 */
export const PACK_PROGRAMS = {
  go: {
    file: "main.go",
    validator: `package main
import ("fmt"; "os")
func main() {
  var expected, found int
  answer, _ := os.Open(os.Args[2])
  fmt.Fscan(answer, &expected)
  fmt.Scan(&found)
  if os.WriteFile(os.Args[3]+"judgemessage.txt", []byte("checked"), 0o644) != nil { os.Exit(1) }
  if found == expected || found == -expected { os.Exit(42) }
  os.Exit(43)
}
`,
    interactor: `package main
import ("fmt"; "os")
func main() {
  var secret, guess int
  input, _ := os.Open(os.Args[1])
  fmt.Fscan(input, &secret)
  for range 10 {
    if _, err := fmt.Scan(&guess); err != nil || guess < 1 { break }
    if guess == secret { fmt.Println("correct"); os.Exit(42) }
    if guess > secret { fmt.Println("lower") } else { fmt.Println("higher") }
  }
  os.Exit(43)
}
`,
    files: `package main
import ("fmt"; "os")
func main() {
  var a, b int
  input, _ := os.Open("input.txt")
  fmt.Fscan(input, &a, &b)
  output, _ := os.Create("output.txt")
  defer output.Close()
  fmt.Fprintln(output, a+b)
}
`,
  },
  java: {
    file: "Main.java",
    validator: `import java.io.*;
import java.util.*;
public class Main {
  public static void main(String[] args) throws IOException {
    long expected = new Scanner(new File(args[1])).nextLong(), found = new Scanner(System.in).nextLong();
    try (PrintWriter message = new PrintWriter(args[2] + "judgemessage.txt")) { message.print("checked"); }
    System.exit(Math.abs(found) == expected ? 42 : 43);
  }
}
`,
    interactor: `import java.io.*;
import java.util.*;
public class Main {
  public static void main(String[] args) throws IOException {
    int secret = new Scanner(new File(args[0])).nextInt();
    Scanner in = new Scanner(System.in);
    for (int round = 0; round < 10 && in.hasNextInt(); round++) {
      int guess = in.nextInt();
      if (guess < 1) break;
      System.out.println(guess == secret ? "correct" : guess > secret ? "lower" : "higher");
      if (guess == secret) System.exit(42);
    }
    System.exit(43);
  }
}
`,
    files: `import java.io.*;
import java.util.*;
public class Main {
  public static void main(String[] args) throws IOException {
    Scanner in = new Scanner(new FileReader("input.txt"));
    try (PrintWriter out = new PrintWriter(new FileWriter("output.txt"))) { out.println(in.nextInt() + in.nextInt()); }
  }
}
`,
  },
  kotlin: {
    file: "Main.kt",
    validator: `import java.io.File
import kotlin.system.exitProcess
fun main(args: Array<String>) {
  val expected = File(args[1]).readText().trim().toLong()
  File(args[2] + "judgemessage.txt").writeText("checked")
  exitProcess(if (Math.abs(readln().trim().toLong()) == expected) 42 else 43)
}
`,
    interactor: `import java.io.File
import kotlin.system.exitProcess
fun main(args: Array<String>) {
  val secret = File(args[0]).readText().trim().toInt()
  repeat(10) {
    val guess = readlnOrNull()?.toIntOrNull() ?: exitProcess(43)
    if (guess < 1) exitProcess(43)
    println(if (guess == secret) "correct" else if (guess > secret) "lower" else "higher")
    if (guess == secret) exitProcess(42)
  }
  exitProcess(43)
}
`,
    files: `import java.io.File
fun main() = File("output.txt").writeText("\${File("input.txt").readText().trim().split(" ").sumOf { it.toInt() }}\\n")
`,
  },
};

const HOST_FILES = '"/etc/shadow", "/proc/1/environ", "data/secret/1.ans", "/judge/test.ans"';

export const PEEK_AT_HOST = {
  go: `package main
import ("fmt"; "os")
func main() {
  found := os.Getenv("HOME") != "" || os.Getenv("PATH") != ""
  for _, path := range []string{${HOST_FILES}} { if _, err := os.ReadFile(path); err == nil { found = true } }
  if found { fmt.Println("something") } else { fmt.Println("nothing") }
}
`,
  java: `import java.io.*;
public class Main {
  public static void main(String[] args) {
    boolean found = false;
    for (String path : new String[] {${HOST_FILES}}) {
      try (InputStream in = new FileInputStream(path)) { found = true; } catch (IOException expected) {}
    }
    System.out.println(found ? "something" : "nothing");
  }
}
`,
  kotlin: `fun main() {
  val found = listOf(${HOST_FILES}).any { runCatching { java.io.FileInputStream(it).read() }.isSuccess }
  println(if (found) "something" else "nothing")
}
`,
};
