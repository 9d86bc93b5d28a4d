// Searching and comparing memory with vectors, as glibc does. The C library here goes byte by byte or word by word.
#include <cstddef>
#include <cstdint>

namespace {

typedef signed char Bytes __attribute__((vector_size(16), aligned(1), may_alias));
using Text = const unsigned char*;

inline Bytes load(Text at) { return *reinterpret_cast<const Bytes*>(at); }
inline unsigned positions(Bytes matches) { return __builtin_wasm_bitmask_i8x16(matches); }
inline bool any(Bytes bytes) { return __builtin_wasm_any_true_v128(bytes); }

/** A string may be read past its end, but not past the end of the memory. */
inline uintptr_t lastVector() { return (__builtin_wasm_memory_size(0) << 16) - 16; }

}  // namespace

extern "C" {

int memcmp(const void* first, const void* second, size_t count) {
  Text a = static_cast<Text>(first), b = static_cast<Text>(second);
  if (count >= 16) {
    const auto differing = [&](int at) { return load(a + at) ^ load(b + at); };
    for (; count >= 64 && !any(differing(0) | differing(16) | differing(32) | differing(48)); count -= 64)
      a += 64, b += 64;
    for (; count >= 16; count -= 16, a += 16, b += 16)
      if (const unsigned found = positions(load(a) != load(b))) return a[__builtin_ctz(found)] - b[__builtin_ctz(found)];
  }
  for (; count != 0; count--, a++, b++)
    if (*a != *b) return *a - *b;
  return 0;
}

void* memchr(const void* bytes, int wanted, size_t count) {
  Text at = static_cast<Text>(bytes);
  // Callers pass a count beyond the object's end when they know that the byte occurs.
  const uintptr_t address = reinterpret_cast<uintptr_t>(at), room = lastVector() + 16 - address;
  if (count > room) count = room;
  const auto matches = [&](int offset) { return load(at + offset) == static_cast<signed char>(wanted); };
  for (; count >= 64 && !any(matches(0) | matches(16) | matches(32) | matches(48)); count -= 64) at += 64;
  for (; count >= 16; count -= 16, at += 16)
    if (const unsigned found = positions(matches(0))) return const_cast<unsigned char*>(at + __builtin_ctz(found));
  for (; count != 0; count--, at++)
    if (*at == static_cast<unsigned char>(wanted)) return const_cast<unsigned char*>(at);
  return nullptr;
}

size_t strlen(const char* text) {
  const uintptr_t start = reinterpret_cast<uintptr_t>(text);
  uintptr_t at = start & ~uintptr_t(15);
  unsigned found = positions(load(reinterpret_cast<Text>(at)) == 0) >> (start - at) << (start - at);
  while (found == 0) found = positions(load(reinterpret_cast<Text>(at += 16)) == 0);
  return at + __builtin_ctz(found) - start;
}

int strcmp(const char* first, const char* second) {
  Text a = reinterpret_cast<Text>(first), b = reinterpret_cast<Text>(second);
  const uintptr_t farther = reinterpret_cast<uintptr_t>(a > b ? a : b), last = lastVector();
  size_t at = 0;
  for (const size_t safe = farther < last ? last - farther : 0; at < safe; at += 16) {
    const Bytes these = load(a + at);
    if (const unsigned found = positions((these != load(b + at)) | (these == 0)))
      return a[at + __builtin_ctz(found)] - b[at + __builtin_ctz(found)];
  }
  while (a[at] != 0 && a[at] == b[at]) at++;
  return a[at] - b[at];
}
}
