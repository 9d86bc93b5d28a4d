// `printf` and `scanf` for programs whose formats do not match their arguments here (`fitted-formats.ts`). On x86-64 each argument
// has a register of its own, so `%d` may get a `long long`. In WebAssembly that would shift all later arguments.
#include <cstdarg>
#include <cstdio>
#include <cstring>

namespace {
/** A format and arguments that match. They are the given ones if those are too long or use positions. */
struct Fitted {
  const char* format;
  va_list values;
  char text[1024];
  alignas(16) char packed[1024];
  size_t used = 0;

  template <class T> void add(T value) {
    used = (used + sizeof value - 1) / sizeof value * sizeof value;
    memcpy(packed + used, &value, sizeof value);
    used += sizeof value;
  }

  /** `sizes` has the size of each integer, or of the integer that a pointer leads to, and 1 for other arguments. */
  Fitted(const char* sizes, const char* at, va_list given, bool reads) : format(at), values(given) {
    char* to = text;
    const auto nextSize = [&] { return *sizes == 0 ? 1 : *sizes++; };
    const auto addInt = [&](int size) { add(size == 8 ? int(va_arg(given, long long)) : va_arg(given, int)); };
    const auto isFull = [&] { return to > text + sizeof text - 16 || used > sizeof packed - 64; };
    while (*at != 0) {
      if (isFull()) return;
      if ((*to++ = *at++) != '%') continue;
      bool skips = false;
      for (; *at != 0 && *at < 'A' && *at != '%'; *to++ = *at++) {
        if (isFull() || *at == '$') return;
        if (*at == '*' && reads) skips = true;
        else if (*at == '*') addInt(nextSize());
      }
      const char* length = at;
      while (at < length + 2 && (*at == 'h' || *at == 'l' || *at == 'L' || *at == 'q' || *at == 'j' || *at == 'z' || *at == 't')) at++;
      const char kind = *at;
      if (kind == 0) return;
      skips = skips || kind == '%' || kind == 'm';
      const int size = skips ? 1 : nextSize();
      const bool isInteger = kind == 'd' || kind == 'i' || kind == 'o' || kind == 'u' || kind == 'x' || kind == 'X';
      const bool saysLong = isInteger && at != length && *length != 'h';
      const bool isWide = saysLong && (size == 8 || (size == 1 && at == length + 2));
      if (isWide) *to++ = 'l', *to++ = 'l';
      else if (!saysLong) for (const char* each = length; each < at; each++) *to++ = *each;
      *to++ = *at++;
      if (kind == '[') {
        if (*at == '^') *to++ = *at++;
        if (*at == ']') *to++ = *at++;
        for (; *at != 0 && *at != ']'; *to++ = *at++)
          if (isFull()) return;
      }
      if (reads || skips) continue;
      if (isWide) add(va_arg(given, long long));
      else if (isInteger || kind == 'c') addInt(size);
      else if (strchr("spnSC", kind) != nullptr) add(va_arg(given, void*));
      else if (*length == 'L') add(va_arg(given, long double));
      else add(va_arg(given, double));
    }
    *to = 0;
    format = text;
    if (!reads) values = packed;
  }
};
}  // namespace

#define FIT(reads)         \
  va_list given;           \
  va_start(given, format); \
  Fitted call(sizes, format, given, reads)

extern "C" {
int __fitted_fprintf(const char* sizes, FILE* file, const char* format, ...) {
  FIT(false);
  return vfprintf(file, call.format, call.values);
}
int __fitted_snprintf(const char* sizes, char* to, size_t room, const char* format, ...) {
  FIT(false);
  return vsnprintf(to, room, call.format, call.values);
}
int __fitted_fscanf(const char* sizes, FILE* file, const char* format, ...) {
  FIT(true);
  return vfscanf(file, call.format, call.values);
}
int __fitted_sscanf(const char* sizes, const char* from, const char* format, ...) {
  FIT(true);
  return vsscanf(from, call.format, call.values);
}
}
