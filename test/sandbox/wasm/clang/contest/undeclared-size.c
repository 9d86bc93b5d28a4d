/* A size is passed to a function that is declared later, with an `int`. */
#include <stdio.h>
#include <string.h>
int main(void) { printf("%d\n", twice(strlen("abc"))); }
int twice(int n) { return 2 * n; }
