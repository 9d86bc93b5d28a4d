/**
 * The allocator has three layers: `runtime/small-blocks.cc`, `runtime/heap.cc` and the C library's. Each defines the
 * same functions, so those of the lower ones get other names here. The linker's `--wrap` would also redirect a `free`
 * that the program defines itself.
 */
import { SandboxError } from "../../sandbox.ts";
import type { DirectoryNode } from "../wasi/index.ts";
import { fileAt } from "./trees.ts";

export const ALLOCATOR_FILE = "allocator.o";

const ARCHIVE = "lib/wasm32-wasip1/libc.a";
const MEMBER = "dlmalloc.c.obj/";
/** An archive's member starts with a header of text, which has the size at a fixed place. */
const HEADER = { bytes: 60, sizeStart: 48, sizeEnd: 58 } as const;
const BEHIND_HEAP = ["free", "calloc", "realloc", "sbrk"];
const OUTER_FUNCTIONS = ["malloc", "free", "calloc", "realloc", "aligned_alloc", "posix_memalign", "memcmp"];

/**
 * The entries of `runtime/bytes.cc` in its symbol table: the kind, the flags, the index and the name. Textbooks have
 * students write these functions, so they become weak and yield to a program's own.
 */
const REPLACEABLE = /(?<=\0)[^](?=[^].(?:memchr|strlen|strcmp))/g;
const WEAK = 1;

/**
 * The C library's allocator, as `runtime/heap.cc` calls it.
 * @throws SandboxError if the installation is damaged.
 */
export function renamedAllocator(usr: DirectoryNode): Uint8Array {
  const bytes = fileAt(usr, ARCHIVE) ?? new Uint8Array(0);
  const archive = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const at = archive.indexOf(MEMBER);
  if (at < 0) throw new SandboxError("DIKAST_SANDBOX_COMPILER", "the C library has no allocator");
  const start = at + HEADER.bytes;
  const end = start + Number(archive.toString("latin1", at + HEADER.sizeStart, at + HEADER.sizeEnd));
  return renamed(archive.subarray(start, end), BEHIND_HEAP, "$");
}

/** The object of a lower layer, as `runtime/small-blocks.cc` and `runtime/short-bytes.cc` call it. */
export function asInnerLayer(object: Uint8Array): Uint8Array {
  const text = Buffer.from(renamed(object, OUTER_FUNCTIONS, "%")).toString("latin1");
  return Buffer.from(
    text.replace(REPLACEABLE, (flags) => String.fromCharCode(flags.charCodeAt(0) | WEAK)),
    "latin1",
  );
}

/** As in `x87.ts`, only a name's last character changes, so that the object's offsets stay valid. */
function renamed(object: Uint8Array, names: readonly string[], mark: string): Uint8Array {
  let text = Buffer.from(object).toString("latin1");
  for (const name of names) {
    const length = String.fromCharCode(name.length);
    text = text.replaceAll(length + name, () => length + name.slice(0, -1) + mark);
  }
  return Buffer.from(text, "latin1");
}
