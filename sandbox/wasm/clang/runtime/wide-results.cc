// Functions of the C library with the results that they have on x86-64 Linux. The headers lead here (`wide-types.ts`).
#define WIDE(Narrow, name, parameters, arguments) \
  extern "C" Narrow name parameters;              \
  extern "C" long long __wide_##name parameters { return name arguments; }

WIDE(long, lrand48, (), ())
WIDE(long, mrand48, (), ())
WIDE(long, nrand48, (unsigned short* state), (state))
WIDE(long, jrand48, (unsigned short* state), (state))
WIDE(long, ftell, (void* file), (file))
WIDE(unsigned long, strspn, (const char* text, const char* set), (text, set))
WIDE(unsigned long, strcspn, (const char* text, const char* set), (text, set))
WIDE(unsigned long, strnlen, (const char* text, unsigned long limit), (text, limit))
