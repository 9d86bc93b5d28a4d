// `printf` and its relatives for the usual formats (the linker is told so). The C library reads a format twice, and
// converts a `double` with 113 bits in software. Any other format, and any long result, is still left to it.
#include <cstdarg>
#include "numbers.h"

using namespace dikast;

extern "C" int __real_vfprintf(FILE*, const char*, va_list);

namespace {

constexpr int TEXT_BYTES_MAX = 256;
/** As many as `scaled` takes. */
constexpr int DECIMALS_MAX = 18;

/** `%`, then `0` or `-`, a width, a precision, a length, and the kind. */
struct Conversion {
  char flag = 0;
  int width = 0;
  int precision = -1;
  int longs = 0;
  bool isLongDouble = false;
  char kind;

  /** Reads what follows the `%`. A number that is too large leaves a digit as the kind. */
  explicit Conversion(const char*& at) {
    const auto number = [&] {
      int value = 0;
      while (isDigit(*at) && value < TEXT_BYTES_MAX) value = value * 10 + (*at++ - '0');
      return value;
    };
    if (*at == '0' || *at == '-') flag = *at++;
    // A further zero would be a second flag.
    if (*at != '0') width = number();
    if (*at == '.') at++, precision = number();
    if (*at == 'L') at++, isLongDouble = true;
    else for (; *at == 'l' && longs < 2; at++) longs++;
    kind = *at++;
  }
};

// These write before `end`, and return where the text begins.

char* signedBefore(char* end, int64_t value) {
  char* start = digitsBefore(end, value < 0 ? 0 - static_cast<uint64_t>(value) : value);
  if (value < 0) *--start = '-';
  return start;
}

char* hexadecimalBefore(char* end, uint64_t value) {
  do *--end = "0123456789abcdef"[value % 16];
  while ((value /= 16) != 0);
  return end;
}

/** Null if the value is too large. */
template <class Float>
char* fixedBefore(char* end, Float value, int decimals) {
  uint64_t digits;
  if (decimals > DECIMALS_MAX || !scaled(value, decimals, digits)) return nullptr;
  for (int i = 0; i < decimals; i++, digits /= 10) *--end = static_cast<char>('0' + digits % 10);
  if (decimals > 0) *--end = '.';
  char* start = digitsBefore(end, digits);
  if (std::signbit(value)) *--start = '-';
  return start;
}

/** Null if the conversion is not a usual one of a number. */
char* numberBefore(char* end, const Conversion& conversion, va_list& values) {
  const auto [flag, width, precision, longs, isLongDouble, kind] = conversion;
  if (kind == 'f' && longs < 2) {
    const int decimals = precision < 0 ? 6 : precision;
    if (isLongDouble) return fixedBefore(end, va_arg(values, long double), decimals);
    return fixedBefore(end, va_arg(values, double), decimals);
  }
  if (precision >= 0 || isLongDouble) return nullptr;
  if (kind == 'd' || kind == 'i') return signedBefore(end, longs == 2 ? va_arg(values, int64_t) : va_arg(values, int));
  if (kind != 'u' && kind != 'x') return nullptr;
  const uint64_t value = longs == 2 ? va_arg(values, uint64_t) : va_arg(values, unsigned);
  return kind == 'u' ? digitsBefore(end, value) : hexadecimalBefore(end, value);
}

class Text {
 public:
  /** Returns false if the C library has to do it. */
  bool format(const char* at, va_list values) {
    while (*at != 0) {
      if (room() == 0) return false;
      if (*at != '%') *end_++ = *at++;
      else if (!convert(Conversion(++at), values)) return false;
    }
    return true;
  }

  int writeTo(FILE* file) const {
    const size_t length = end_ - bytes_;
    return fwrite(bytes_, 1, length, file) == length ? length : -1;
  }

 private:
  int room() const { return bytes_ + TEXT_BYTES_MAX - end_; }

  bool convert(const Conversion& conversion, va_list& values) {
    char digits[32];
    char* const end = digits + sizeof digits;
    if (conversion.kind != 's' && conversion.kind != 'c') {
      const char* const start = numberBefore(end, conversion, values);
      return start && pad(conversion, start, end - start);
    }
    if (conversion.flag == '0' || conversion.precision >= 0 || conversion.longs > 0 || conversion.isLongDouble) return false;
    if (conversion.kind == 'c') return digits[0] = static_cast<char>(va_arg(values, int)), pad(conversion, digits, 1);
    const char* const text = va_arg(values, const char*);
    return text && pad(conversion, text, std::strlen(text));
  }

  bool pad(const Conversion& conversion, const char* start, int length) {
    if (length > room() || conversion.width > room()) return false;
    const int missing = conversion.width - length;
    if (missing > 0 && conversion.flag != '-') {
      if (conversion.flag == '0' && *start == '-') *end_++ = *start++, length--;
      end_ = std::fill_n(end_, missing, conversion.flag == '0' ? '0' : ' ');
    }
    end_ = std::copy_n(start, length, end_);
    if (missing > 0 && conversion.flag == '-') end_ = std::fill_n(end_, missing, ' ');
    return true;
  }

  char bytes_[TEXT_BYTES_MAX];
  char* end_ = bytes_;
};

}  // namespace

extern "C" int __wrap_vfprintf(FILE* file, const char* format, va_list values) {
  Text text;
  // A `va_list` is a pointer here, so `format` advances only its own copy.
  return text.format(format, values) ? text.writeTo(file) : __real_vfprintf(file, format, values);
}
