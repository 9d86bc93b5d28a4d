/**
 * The seccomp filter of a confined process, as a classic BPF program (see `man 2 seccomp`).
 *
 * A later Node or C library must keep working under it. So it forbids only those old calls that a computation has no
 * use for, and answers new calls as an old kernel would, for which libraries have a fallback. It never kills.
 */

type Numbers = Readonly<Partial<Record<string, number>>>;

/** The numbers are from Linux's `asm/unistd_64.h` and `asm-generic/unistd.h`. */
const FORBIDDEN_CALLS: Readonly<Record<string, Numbers>> = {
  // Sockets. The channels to the parent are open already.
  socket: { x64: 41, arm64: 198 },
  socketpair: { x64: 53, arm64: 199 },
  connect: { x64: 42, arm64: 203 },
  bind: { x64: 49, arm64: 200 },
  listen: { x64: 50, arm64: 201 },
  // Other processes.
  fork: { x64: 57 },
  vfork: { x64: 58 },
  ptrace: { x64: 101, arm64: 117 },
  process_vm_readv: { x64: 310, arm64: 270 },
  process_vm_writev: { x64: 311, arm64: 271 },
  kcmp: { x64: 312, arm64: 272 },
  // Namespaces and mounts. A new user namespace would make the kernel's privileged code reachable.
  unshare: { x64: 272, arm64: 97 },
  setns: { x64: 308, arm64: 268 },
  mount: { x64: 165, arm64: 40 },
  umount2: { x64: 166, arm64: 39 },
  pivot_root: { x64: 155, arm64: 41 },
  chroot: { x64: 161, arm64: 51 },
  name_to_handle_at: { x64: 303, arm64: 264 },
  open_by_handle_at: { x64: 304, arm64: 265 },
  // The user's keyrings and the kernel's log, which namespaces do not hide.
  add_key: { x64: 248, arm64: 217 },
  request_key: { x64: 249, arm64: 218 },
  keyctl: { x64: 250, arm64: 219 },
  syslog: { x64: 103, arm64: 116 },
  // Interfaces that kernel exploits often use.
  bpf: { x64: 321, arm64: 280 },
  perf_event_open: { x64: 298, arm64: 241 },
  userfaultfd: { x64: 323, arm64: 282 },
  io_setup: { x64: 206, arm64: 0 },
  splice: { x64: 275, arm64: 76 },
  tee: { x64: 276, arm64: 77 },
  vmsplice: { x64: 278, arm64: 75 },
  msgget: { x64: 68, arm64: 186 },
  semget: { x64: 64, arm64: 190 },
  shmget: { x64: 29, arm64: 194 },
  mq_open: { x64: 240, arm64: 180 },
  fanotify_init: { x64: 300, arm64: 262 },
  migrate_pages: { x64: 256, arm64: 238 },
  move_pages: { x64: 279, arm64: 239 },
  remap_file_pages: { x64: 216, arm64: 234 },
  personality: { x64: 135, arm64: 92 },
  modify_ldt: { x64: 154 },
  uselib: { x64: 134 },
  // Administration, which the lack of capabilities also prevents.
  init_module: { x64: 175, arm64: 105 },
  finit_module: { x64: 313, arm64: 273 },
  delete_module: { x64: 176, arm64: 106 },
  kexec_load: { x64: 246, arm64: 104 },
  kexec_file_load: { x64: 320, arm64: 294 },
  reboot: { x64: 169, arm64: 142 },
  swapon: { x64: 167, arm64: 224 },
  swapoff: { x64: 168, arm64: 225 },
  acct: { x64: 163, arm64: 89 },
  quotactl: { x64: 179, arm64: 60 },
  iopl: { x64: 172 },
  ioperm: { x64: 173 },
};

const ARCHITECTURES = {
  x64: { audit: 0xc000_003e, clone: 56, ioctl: 16 },
  arm64: { audit: 0xc000_00b7, clone: 220, ioctl: 29 },
};

/**
 * Calls since Linux 5.1 start here on every architecture. They include io_uring, the new mount calls, and `clone3`,
 * whose flags a filter cannot read. The calls of the x32 ABI have higher numbers too.
 */
const FIRST_NEW_CALL = 424;
const ALLOWED_NEW_CALLS = {
  close_range: 436,
  faccessat2: 439,
  epoll_pwait2: 441,
  futex_waitv: 449,
  fchmodat2: 452,
  map_shadow_stack: 453,
  mseal: 462,
};
const ALLOWED_IOCTLS = { FIONREAD: 0x541b, FIONBIO: 0x5421, FIONCLEX: 0x5450, FIOCLEX: 0x5451 };
const CLONE_THREAD = 0x1_0000;
/** Every `CLONE_NEW…` flag that `clone` takes. */
const CLONE_NAMESPACES = 0x7e02_0000;

/** Offsets in `struct seccomp_data`. The kernel uses only the lower halves of the arguments that are checked here. */
const FIELD = { call: 0, architecture: 4, firstArgument: 16, secondArgument: 24 };
const OPCODE = { load: 0x20, equals: 0x15, atLeast: 0x35, hasAnyOf: 0x45, return: 0x06 };
const INSTRUCTION_BYTES = 8;

type Code = readonly { readonly opcode: number; readonly value: number; readonly skipIfFalse?: number }[];

const load = (field: keyof typeof FIELD): Code => [{ opcode: OPCODE.load, value: FIELD[field] }];
const failWith = (errno: number): Code => [{ opcode: OPCODE.return, value: 0x5_0000 + errno }];
const ALLOW: Code = [{ opcode: OPCODE.return, value: 0x7fff_0000 }];
const [EPERM, ENOTTY, ENOSYS] = [failWith(1), failWith(25), failWith(38)];

/** Runs the body if the loaded field passes the test. The body must return, and have at most 255 instructions. */
function when(test: "equals" | "atLeast" | "hasAnyOf", value: number, ...body: readonly Code[]): Code {
  return [{ opcode: OPCODE[test], value, skipIfFalse: body.flat().length }, ...body.flat()];
}

function whenAny(values: readonly (number | undefined)[], result: Code): Code {
  return values.flatMap((value) => (value === undefined ? [] : when("equals", value, result)));
}

/** Undefined for a processor whose call numbers are not known. */
export function systemCallFilter(architecture: string): Uint8Array | undefined {
  if (architecture !== "x64" && architecture !== "arm64") return undefined;
  const { audit, clone, ioctl } = ARCHITECTURES[architecture];
  const forbidden = Object.values(FORBIDDEN_CALLS).map((numbers) => numbers[architecture]);
  const onlyThreads = [when("hasAnyOf", CLONE_NAMESPACES, EPERM), when("hasAnyOf", CLONE_THREAD, ALLOW), EPERM];
  const rules = [
    load("call"),
    when("atLeast", FIRST_NEW_CALL, whenAny(Object.values(ALLOWED_NEW_CALLS), ALLOW), ENOSYS),
    when("equals", clone, load("firstArgument"), ...onlyThreads),
    when("equals", ioctl, load("secondArgument"), whenAny(Object.values(ALLOWED_IOCTLS), ALLOW), ENOTTY),
    whenAny(forbidden, EPERM),
    ALLOW,
  ];
  // A 64-bit process can also make 32-bit calls, whose numbers mean something else.
  return assemble([load("architecture"), when("equals", audit, ...rules), ENOSYS].flat());
}

function assemble(code: Code): Uint8Array {
  const bytes = Buffer.alloc(code.length * INSTRUCTION_BYTES);
  for (const [index, { opcode, value, skipIfFalse = 0 }] of code.entries()) {
    const at = index * INSTRUCTION_BYTES;
    bytes.writeUInt16LE(opcode, at);
    bytes.writeUInt8(skipIfFalse, at + 3);
    bytes.writeUInt32LE(value, at + 4);
  }
  return bytes;
}
