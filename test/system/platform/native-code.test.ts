import assert from "node:assert/strict";
import { test } from "node:test";
import { NativeCodeError } from "../../../system/platform/index.ts";

const fromDataChannel = (message) =>
  `Cannot load native addon for node-datachannel. Please ensure optionalDependencies are installed (avoid --no-optional / --omit=optional). (Error: ${message})`;

const CASES = {
  "Smart App Control": [
    "win32",
    "An Application Control policy has blocked this file.\r\n\\\\?\\C:\\dikast\\classic-level.node",
    /\(An Application Control policy has blocked this file\.\); Smart App Control/,
  ],
  "an Intel Mac with macOS 14": [
    "darwin",
    fromDataChannel(
      "dlopen(/a (1)/b.node, 0x0001): Symbol not found: __from_native_exception_pointer\n  Referenced from: b",
    ),
    /\(Symbol not found: \w+\); it needs a newer version of macOS$/,
  ],
  Gatekeeper: ["darwin", "dlopen(/b.node, 0x0001): library load disallowed by system policy", /com\.apple\.quarantine/],
  "an omitted package": [
    "win32",
    fromDataChannel("Cannot find module '@node-datachannel/win32-x64-msvc'\nRequire stack:\n- C:\\a.mjs"),
    /msvc'\); install .* without --omit=optional/,
  ],
  "a deleted file": [
    "win32",
    "No native build was found for platform=win32\n    loaded from: C:\\a\n",
    /file is missing/,
  ],
  "an old glibc": ["linux", "/lib64/libc.so.6: version `GLIBC_2.30' not found", /newer version of your Linux/],
  "a noexec mount": ["linux", "/media/b.node: failed to map segment from shared object", /noexec/],
  "a damaged file": ["linux", "/b.node: invalid ELF header", /header\); install dikast again$/],
};

for (const [name, [platform, reported, expected]] of Object.entries(CASES)) {
  test(`native code: ${name}: one line has the reason and its remedy`, () => {
    const { message } = new NativeCodeError("a library", new Error(reported), platform);
    assert.match(message, expected);
    assert.doesNotMatch(message, /[\r\n]/);
  });
}
