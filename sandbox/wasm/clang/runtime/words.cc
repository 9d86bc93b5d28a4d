// Reading a word from a stream, and converting it to an integer. The library goes character by character.
#include <bits/stdc++.h>
#include "numbers.h"

using namespace dikast;
using std::string;

/** `std::operator>>`. This definition replaces the weak one in `library.cc`. */
std::istream& readWord(std::istream& stream, string& word) __asm__(
    "_ZNSt3__2rsB9nqe220100IcNS_11char_traitsIcEENS_9allocatorIcEEEERNS_13basic_istreamIT_T0_EES9_RNS_12basic_stringIS6_S7_T1_EE");

std::istream& readWord(std::istream& stream, string& word) {
  if (!std::istream::sentry(stream)) return stream;
  word.clear();
  const size_t lengthMax = stream.width() > 0 ? stream.width() : word.max_size();
  const auto& kinds = std::use_facet<std::ctype<char>>(stream.getloc());
  const auto isSpace = [&](char c) { return kinds.is(std::ctype_base::space, c); };
  GetArea& area = GetArea::of(*stream.rdbuf());
  std::ios_base::iostate state = std::ios_base::goodbit;
  while (word.size() < lengthMax) {
    const int c = area.sgetc();
    if (c == END) state = std::ios_base::eofbit;
    if (c == END || isSpace(c)) break;
    const size_t available = std::min<size_t>(area.end() - area.at(), lengthMax - word.size());
    // A buffer without a get area hands out characters one by one.
    if (available == 0) {
      word.push_back(area.sbumpc());
      continue;
    }
    const size_t length = std::find_if(area.at(), area.at() + available, isSpace) - area.at();
    word.append(area.at(), length);
    area.advance(length);
  }
  stream.width(0);
  stream.setstate(word.empty() ? state | std::ios_base::failbit : state);
  return stream;
}

/** Converts a decimal number that is too short to overflow, and leaves all others to the library. */
template <class Integer, Integer inLibrary(const string&, size_t*, int)>
static Integer integerOf(const string& text, size_t* length, int base) {
  const char* const start = text.c_str();
  const char* const digits = start + (*start == '-');
  const char* at = digits;
  std::make_unsigned_t<Integer> value = 0;
  while (isDigit(*at)) value = value * 10 + (*at++ - '0');
  if (base != 10 || at == digits || at - digits > std::numeric_limits<Integer>::digits10) return inLibrary(text, length, base);
  if (length) *length = at - start;
  return digits == start ? value : 0 - value;
}

// The linker is told to find `std::stoi` and `std::stoll` here.
#define PARAMETERS "ERKNS_12basic_stringIcNS_11char_traitsIcEENS_9allocatorIcEEEEPmi"
#define WRAP(Integer, name, symbol)                                                           \
  Integer name##InLibrary(const string&, size_t*, int) __asm__("__real_" symbol PARAMETERS); \
  Integer name(const string&, size_t*, int) __asm__("__wrap_" symbol PARAMETERS);            \
  Integer name(const string& text, size_t* length, int base) { return integerOf<Integer, name##InLibrary>(text, length, base); }
WRAP(int, intOf, "_ZNSt3__24stoi")
WRAP(long long, longOf, "_ZNSt3__25stoll")
