/** The built-in templates. Each one has fast input and compiles unchanged. */
import type { Language } from "../../protocol/model/language.ts";
import c from "./templates/main.c.txt";
import cpp from "./templates/main.cpp.txt";
import go from "./templates/main.go.txt";
import java from "./templates/Main.java.txt";
import javascript from "./templates/main.js.txt";
import kotlin from "./templates/main.kt.txt";
import python3 from "./templates/main.py.txt";
import rust from "./templates/main.rs.txt";
import typescript from "./templates/main.ts.txt";

export const TEMPLATES: Readonly<Record<Language, { readonly name: string; readonly text: string }>> = {
  c: { name: "main.c", text: c },
  cpp: { name: "main.cpp", text: cpp },
  python3: { name: "main.py", text: python3 },
  javascript: { name: "main.js", text: javascript },
  typescript: { name: "main.ts", text: typescript },
  java: { name: "Main.java", text: java },
  kotlin: { name: "main.kt", text: kotlin },
  go: { name: "main.go", text: go },
  rust: { name: "main.rs", text: rust },
  text: { name: "answer.txt", text: "" },
};
