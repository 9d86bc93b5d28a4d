// The parts of the C library that the runtime replaces.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static unsigned long long state = 1, hash;
static unsigned next(unsigned below) { return ((state = state * 6364136223846793005ULL + 1) >> 33) % below; }
static void mix(long long value) { hash = (hash ^ hash >> 29) * 0x9e3779b97f4a7c15ULL + value; }
static int sign(int value) { return (value > 0) - (value < 0); }
static int byFirst(const void* a, const void* b) { return *(const char*)a - *(const char*)b; }

int main(void) {
  static char a[400], b[400], items[12 * 100], text[64];
  for (int round = 0; round < 20000; round++) {
    char *x = a + next(32), *y = b + next(32);
    const unsigned length = next(300);
    for (unsigned i = 0; i < length; i++) x[i] = y[i] = 1 + next(255);
    x[length] = y[length] = 0;
    const unsigned changed = next(300);
    y[changed] = next(256);
    const char* found = memchr(x, next(256), length);
    mix(sign(memcmp(x, y, length))), mix(sign(strcmp(x, y))), mix(strlen(y)), mix(found ? found - x : -1);
  }
  printf("bytes %llx\n", hash);
  for (int round = 0; round < 300; round++) {
    for (unsigned i = 0; i < sizeof items; i++) items[i] = next(5);
    const unsigned count = next(100);
    qsort(items, count, 4 + 4 * next(3), byFirst);
    for (unsigned i = 0; i < sizeof items; i++) mix(items[i]);
  }
  printf("qsort %llx\n", hash);
  for (int round = 0; round < 20000; round++) {
    const unsigned digits = 1 + next(22), point = next(24);
    char *at = text, *end;
    if (next(2)) *at++ = '-';
    for (unsigned i = 0; i < digits; i++) {
      if (i == point) *at++ = '.';
      *at++ = '0' + next(10);
    }
    strcpy(at, (const char*[]){" 7", "", "e-3 ", "x"}[next(4)]);
    union { double real; long long bits; } wide = {strtod(text, &end)};
    union { float real; int bits; } narrow = {strtof(text, NULL)};
    mix(wide.bits), mix(narrow.bits), mix(end - text);
    if (sscanf(text, round % 2 ? "%lf" : "%4lf", &wide.real) == 1 && !strchr(text, 'e') && !strchr(text, 'x')) mix(wide.bits);
  }
  printf("decimals %llx\n", hash);
}
