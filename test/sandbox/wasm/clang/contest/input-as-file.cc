// Standard input is a regular file.
#include <cstdio>
#include <cstring>
#include <fstream>
#include <iostream>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

int main() {
  struct stat input;
  fstat(0, &input);
  printf("%d %d\n", S_ISREG(input.st_mode), (int)input.st_size);
  char* mapped = (char*)mmap(nullptr, input.st_size, PROT_READ, MAP_SHARED, 0, 0);
  madvise(mapped, input.st_size, MADV_SEQUENTIAL);
  fputs(mapped, stdout);
  printf("%d\n", munmap(mapped, input.st_size));
  printf("%d\n", (int)strlen((char*)mmap(nullptr, 1 << 30, PROT_READ, MAP_PRIVATE, 0, 0)));
  printf("%d\n", ((char*)mmap(nullptr, 1 << 20, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0))[99999]);
  printf("%d\n", (int)lseek(0, 0, SEEK_END));
  char two[3] = {};
  printf("%d %s\n", (int)pread(0, two, 2, 2), two);
  fseek(stdin, -2, SEEK_END);
  printf("%d ", (int)ftell(stdin));
  printf("%c\n", getchar());
  rewind(stdin);
  int first, again;
  std::cin >> first;
  std::ifstream("/dev/stdin") >> again;
  printf("%d %d\n", first, again);
}
