// A merge sort, as in glibc: it is several times as fast as this C library's smoothsort, and programs rely on equal
// elements staying in order.
#include <cstdlib>
#include <cstring>

namespace {

using Compare = int (*)(const void*, const void*);

/** `SIZE` is the size of an element, or 0 if only `givenSize` knows it. */
template <size_t SIZE>
void mergeSort(char* items, size_t count, size_t givenSize, Compare compare, char* spare) {
  const size_t size = SIZE ? SIZE : givenSize, half = count / 2;
  char* const middle = items + half * size;
  char* const end = items + count * size;
  if (half > 1) mergeSort<SIZE>(items, half, size, compare, spare);
  if (count - half > 1) mergeSort<SIZE>(middle, count - half, size, compare, spare);
  char *left = items, *right = middle, *to = spare;
  do {
    const bool takesLeft = compare(left, right) <= 0;
    std::memcpy(to, takesLeft ? left : right, size);
    to += size;
    left += takesLeft ? size : 0;
    right += takesLeft ? 0 : size;
  } while ((left != middle) & (right != end));
  std::memmove(items + (to - spare), left, middle - left);
  std::memcpy(items, spare, to - spare);
}

}  // namespace

extern "C" void qsort(void* base, size_t count, size_t size, Compare compare) {
  if (count < 2) return;
  char* const items = static_cast<char*>(base);
  char* const spare = static_cast<char*>(std::malloc(count * size));
  if (size == 4) mergeSort<4>(items, count, size, compare, spare);
  else if (size == 8) mergeSort<8>(items, count, size, compare, spare);
  else mergeSort<0>(items, count, size, compare, spare);
  std::free(spare);
}
