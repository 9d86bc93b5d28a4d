/* `size_t` and `long` have 64 bits, even if a format does not match. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void on_signal(int number) { printf("signal %d\n", number); }

int main(void) {
  size_t n;
  long m;
  char word[9], line[99];
  sscanf("100000 5000000000 skip abc", "%zu %ld %*s %[a-c]", &n, &m, word);
  long long behind = strlen(word) - strlen("longer");
  sprintf(line, "%zu %lu %d %ld %lld", n * n, sizeof(int), strlen(word), m, behind);
  printf("%s %c %.1f %d %ld\n", line, word[0], 1.5f, random() % 100, random() << 20);
  printf("no arguments\n");
  struct sigaction action = {.sa_handler = on_signal};
  sigemptyset(&action.sa_mask);
  return sigaction(SIGPIPE, &action, NULL) + raise(SIGPIPE);
}
