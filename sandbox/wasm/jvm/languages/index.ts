/** Java and Kotlin as languages of the sandbox. They differ only in their packs. */
import type { SourceFile } from "../../../sandbox.ts";
import type { PackLanguage } from "../../runner/pack-language.ts";
import { JVM_PARTS } from "../index.ts";

import { NO_RESOURCES } from "./resources.ts";
import { type JvmDialect, JvmToolchain, machineOf } from "./toolchain.ts";

/** Goes up whenever the choice of sources or of the main class could change a verdict. */
const TOOLCHAIN_VERSION = "1";

/** The samples use what most programs use, so that warming up compiles its machine code. */
const JAVA_SAMPLE = `import java.io.*;
import java.util.*;
public class Main {
  public static void main(String[] args) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(new ByteArrayInputStream("1 2\\n3".getBytes())));
    List<Integer> numbers = new ArrayList<>(List.of(new Scanner(in.readLine()).nextInt()));
    numbers.add(Integer.parseInt(new StringTokenizer(in.readLine().split(" ")[0]).nextToken()));
    numbers.sort((a, b) -> b - a);
    Map<Integer, Long> counts = new HashMap<>();
    for (int number : numbers) counts.merge(number, 1L, Long::sum);
    PrintWriter out = new PrintWriter(System.out);
    out.printf("%d %.2f%n", new PriorityQueue<>(numbers).poll(), 0.5);
    out.flush();
    System.out.println("counts " + new TreeMap<>(counts) + new Scanner(System.in).hasNext());
  }
}
`;
const KOTLIN_SAMPLE = `fun main() {
  val numbers = (readLine() ?: "1 2").split(" ").map { it.toInt() }
  println("%.2f".format(0.5) + numbers.groupingBy { it }.eachCount())
  println("sorted \${numbers.sortedDescending()}")
}
`;

export const JAVA: PackLanguage = languageOf({
  extension: ".java",
  mainDeclaration: "public static void main(String[] args)",
  sample: sourceOf("Main.java", JAVA_SAMPLE),
});

export const KOTLIN: PackLanguage = languageOf({
  extension: ".kt",
  mainDeclaration: "fun main()",
  sample: sourceOf("main.kt", KOTLIN_SAMPLE),
});

function languageOf(dialect: JvmDialect): PackLanguage {
  return {
    parts: { ...JVM_PARTS, "jvm.toolchain": TOOLCHAIN_VERSION },
    sample: dialect.sample,
    createToolchain: (pack, options) => new JvmToolchain(pack, dialect, options),
    createEngine: (pack, options) => {
      const machine = machineOf(pack, "library", options);
      return {
        run: (program, input, limits, io) =>
          machine.run({ submission: program.files[0]!.bytes, input, limits, io, host: NO_RESOURCES }),
      };
    },
  };
}

function sourceOf(name: string, text: string): SourceFile {
  return { name, bytes: new TextEncoder().encode(text) };
}
