// `rand` and `random` with the numbers that glibc gives for the same seed: programs with a fixed one print what they print there.
// Each number is the sum of those 3 and 31 places before.

namespace {
constexpr int PLACES = 31;
constexpr int DISTANCE = 3;
unsigned places[PLACES];
int at = 0;
bool seeded = false;

unsigned next() {
  const unsigned sum = places[(at + DISTANCE) % PLACES] += places[at];
  at = (at + 1) % PLACES;
  return sum >> 1;
}

void seed(unsigned with) {
  long long word = static_cast<int>(with == 0 ? 1 : with);
  for (unsigned& place : places) {
    place = static_cast<unsigned>(word);
    word = 16807 * word % 2147483647;
    if (word < 0) word += 2147483647;
  }
  at = 0;
  seeded = true;
  for (int i = 0; i < 10 * PLACES; ++i) next();
}
}  // namespace

extern "C" {
void srandom(unsigned with) { seed(with); }
long random() {
  if (!seeded) seed(1);
  return next();
}
long long __wide_random() { return random(); }
void srand(unsigned with) { seed(with); }
int rand() { return random(); }
}
