// GCC's builtins in C, where a missing one is only a warning.
#include <bits/types.h>
#include <malloc.h>
#include <stdio.h>

typedef unsigned char Bytes __attribute__((vector_size(16)));

int main(void) {
  const __uint64_t start = __builtin_ia32_rdtsc();
  const Bytes text = {'a', 'b', 'c', 'd'}, picked = __builtin_shuffle(text, (Bytes){3, 18, 1, 0});
  printf("%c%c%c %d %d\n", picked[0], picked[1], picked[2], __builtin_add_overflow_p(100, 100, (char)0), __builtin_ia32_bsrdi(9));
  __builtin_putchar('0' + (__builtin_ia32_rdtsc() > start));
  __builtin_puts("");
  printf("%d\n", (int)((size_t)memalign(4096, 10) % 4096));
}
