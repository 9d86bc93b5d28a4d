// Compares short strings with one vector, as glibc does. `bytes.cc` goes byte by byte after its last whole vector.
#include <cstddef>
#include <cstdint>

extern "C" int compareVectors(const void*, const void*, size_t) __asm__("memcm%");

namespace {
typedef signed char Bytes __attribute__((vector_size(16), aligned(1), may_alias));
using Text = const unsigned char*;

inline Bytes load(Text at) { return *reinterpret_cast<const Bytes*>(at); }
}  // namespace

extern "C" [[gnu::weak]] int memcmp(const void* first, const void* second, size_t count) {
  Text a = static_cast<Text>(first), b = static_cast<Text>(second);
  if (count - 1 >= sizeof(Bytes)) {
    // The pointers of an empty range may be null.
    if (count == 0) return 0;
    const size_t whole = (count - 1) & -sizeof(Bytes);
    if (const int order = compareVectors(a, b, whole)) return order;
    a += whole, b += whole, count -= whole;
  }
  // A string may be read past its end, but not past the end of the memory.
  const uintptr_t lastVector = (__builtin_wasm_memory_size(0) << 16) - sizeof(Bytes);
  if (reinterpret_cast<uintptr_t>(a > b ? a : b) > lastVector) return compareVectors(a, b, count);
  const int at = __builtin_ctz(__builtin_wasm_bitmask_i8x16(load(a) != load(b)) | 1u << (count - 1));
  return a[at] - b[at];
}
