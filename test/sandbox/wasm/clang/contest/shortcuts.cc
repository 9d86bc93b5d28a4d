// The runtime's short ways through printf, memcmp, streams and complex division, and the cases that they pass on.
#include <bits/stdc++.h>
using namespace std;

unsigned digest;
void add(const char* text, int length) {
  digest = digest * 31 + length;
  for (; *text; text++) digest = digest * 31 + *text;
}

template <class Value>
void formats(initializer_list<const char*> kinds, const vector<Value>& values) {
  for (const char* kind : kinds) {
    digest = 0;
    for (const char* before : {"%", "a%5", "%-12", "%07", "%00", "%-07", "%+", "%30", "%255", "%300"})
      for (const Value value : values) {
        char text[400];
        add(text, (snprintf)(text, sizeof text, (string(before) + kind + "|").c_str(), value));
      }
    cout << kind << ' ' << digest << '\n';
  }
}

void printing() {
  formats<int>({"d", "i", "u", "x", "X", ".3d", "hd"}, {0, 7, -7, 123456, INT_MAX, INT_MIN});
  formats<long long>({"lld", "llu", "llx"}, {0, -1, 1000000000000, LLONG_MAX, LLONG_MIN});
  vector<double> reals = {0, -0.0, 0.5, 1.5, 2.5, -0.004, 0.125, 9.9999999, 1e-300, 1e15, 1e19, INFINITY};
  for (int i = 1; i < 60; i++) reals.push_back(i * i * i * i / -7.0);
  formats<double>({"f", "lf", ".f", ".0f", ".2f", ".9f", ".18f", ".19f", "g"}, reals);
  formats<long double>({"Lf", ".18Lf"}, {0, 1 / 3.0L, -2.5L, 1e18L});
  char text[8];
  cout << snprintf(text, sizeof text, "%s%3c%-4s%d", "ab", 'c', "", 1234) << text << ".\n";
  cout << snprintf(text, sizeof text, "%.1s%d%%", "ab", 5) << text << ' ' << snprintf(nullptr, 0, "%d", digest) << '\n';
}

void comparing() {
  int wrong = 0;
  for (size_t length = 0; length < 50; length++)
    for (size_t at = 0; at < 52; at++) {
      string low(52, 'a'), high = low;
      high[at] = '\xe0';
      wrong += (memcmp(low.data(), high.data(), length) < 0) != (at < length);
      wrong += (memcmp(high.data(), low.data(), length) > 0) != (at < length);
      wrong += (memcmp(high.data(), low.data(), length) == 0) != (at >= length);
    }
  cout << wrong << " wrong comparisons\n";
}

struct Commas : ctype<char> {
  static const mask* masks() {
    static vector<mask> all(classic_table(), classic_table() + table_size);
    all[','] |= space;
    return all.data();
  }
  Commas() : ctype(masks()) {}
  ~Commas() { cout << "the facet is gone\n"; }
};

void reading() {
  istringstream in(" one\ttwo,three abcdefgh\n" + string(100, 'x'));
  in.imbue(locale(in.getloc(), new Commas));
  string word;
  for (int width : {0, 0, 0, 3, 0, 0, 0}) {
    in >> setw(width) >> word;
    cout << word.substr(0, 9) << ' ' << word.size() << ' ' << in.eof() << in.fail() << in.width() << '\n';
  }
  try {
    in.exceptions(ios::failbit);
  } catch (const exception&) {
    cout << "the stream throws\n";
  }
  for (const char* text : {"0", "-12x", " +7", "2147483647", "-2147483649", "-999999999999999999", "9223372036854775808", "-"})
    try {
      size_t length;
      cout << stoll(text, &length) << ' ' << length << ' ' << stoi(text, nullptr, 10) << ' ' << stoll(text, nullptr, 11) << '\n';
    } catch (const logic_error&) {
      cout << "refused\n";
    }
}

template <class Real>
void dividing() {
  const volatile Real parts[] = {3, -0.7, 1e200};
  for (const Real a : parts)
    for (const Real b : parts) cout << complex<Real>(a, 2) / complex<Real>(b, 1.5) << ' ';
  cout << isinf((complex<Real>(1, 1) / complex<Real>(parts[0] - 3, 0)).real()) << '\n';
}

int main() {
  printing();
  comparing();
  reading();
  dividing<double>();
  dividing<long double>();
}
