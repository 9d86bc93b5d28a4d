// Random numbers, counts and positions have 64 bits, also where they are printed as an int.
#include <bits/stdc++.h>
using namespace std;

template <class Distribution> void draw(Distribution distribution) {
  mt19937 rng(7);
  for (int i = 0; i < 4; i++) cout << distribution(rng) << " \n"[i == 3];
}

int main() {
  mt19937 rng(1);
  for (int i = 0; i < 4; i++) cout << (long long)(rng() % 201 - 100) << ' ' << (rng() << 32) << ' ' << random() * 1000003 << '\n';
  printf("%c%c %d %u %*d %.2f %s %Lf %lu%%\n", 'a' + rng() % 26, 'a' + rng() % 26, rng() % 9 - 20, rng() << 9, rng() % 5, 7, 1.5, "x", 2.5L, rng() << 9);
  draw(uniform_int_distribution<long>(-5, 1L << 40)), draw(uniform_real_distribution<>(1, 9)), draw(bernoulli_distribution(0.4));
  draw(normal_distribution<>()), draw(lognormal_distribution<>()), draw(exponential_distribution<>(2)), draw(weibull_distribution<>(2));
  draw(geometric_distribution<>(0.1)), draw(discrete_distribution<>{1, 5, 2, 7});

  static bitset<100000> bits;
  deque<int> line(100000);
  line.insert(line.begin() + 500, 3, 4), line.erase(line.begin() + 9, line.begin() + 200), ranges::sort(line);
  cout << bits.set().count() * bits.size() << ' ' << (line.end() - line.begin()) * 100000 << ' ' << line.back() << '\n';

  string text = "12 abc";
  long long missing = text.find('x');
  string::size_type also = text.find('y');
  int small = text.find('z');
  size_t digits = -1;
  cout << (missing == -1) << (also == string::npos) << (small == text.npos) << text.substr(3, string::npos) << stoi(text, &digits);
  cout << digits << ' ' << stod(text, &digits) << ' ' << (digits << 40) << '\n';
  istringstream input("skipped\nkept");
  input.ignore(LLONG_MAX, '\n') >> text;
  const auto start = chrono::system_clock::from_time_t(86400);
  cout << text << start.time_since_epoch().count() << (chrono::high_resolution_clock::now() > start) << (clock() < 900000) << '\n';
}
