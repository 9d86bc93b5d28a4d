/** Writes small class files, for bytecode that no compiler would produce. */
const u16 = (value) => [(value >> 8) & 255, value & 255];
const u32 = (value) => [...u16(value >>> 16), ...u16(value)];
const [PUBLIC_STATIC, NATIVE] = [0x9, 0x100];

/**
 * All methods are static, and are named with their descriptors. The code of each is null if it is native, a list of
 * bytes, or a function that is given `field` and `method`, which return the two bytes of a reference.
 */
export function classFile(name, { superName = "java/lang/Object", methods }) {
  const pool = [];
  const add = (...bytes) => u16(pool.push(bytes));
  const text = (value) => add(1, ...u16(Buffer.byteLength(value)), ...Buffer.from(value));
  const type = (value) => add(7, ...text(value));
  const member = (tag) => (owner, own, descriptor) =>
    add(tag, ...type(owner), ...add(12, ...text(own), ...text(descriptor)));
  const bodies = Object.entries(methods).flatMap(([key, given]) => {
    const names = [...text(key.slice(0, key.indexOf("("))), ...text(key.slice(key.indexOf("(")))];
    if (given === null) return [...u16(PUBLIC_STATIC | NATIVE), ...names, 0, 0];
    const code = Array.isArray(given) ? given : given({ field: member(9), method: member(10) });
    const attribute = [0, 9, 0, 9, ...u32(code.length), ...code, 0, 0, 0, 0];
    return [...u16(PUBLIC_STATIC), ...names, 0, 1, ...text("Code"), ...u32(attribute.length), ...attribute];
  });
  const rest = [
    0,
    1,
    ...type(name),
    ...type(superName),
    0,
    0,
    0,
    0,
    ...u16(Object.keys(methods).length),
    ...bodies,
    0,
    0,
  ];
  return Buffer.from([...u32(0xcafe_babe), 0, 0, 0, 65, ...u16(pool.length + 1), ...pool.flat(), ...rest]);
}

/** A seeded generator of whole numbers below a bound. */
export function randomFrom(seed) {
  let state = seed;
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}
