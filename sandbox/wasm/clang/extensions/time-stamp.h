// The processor's time stamp is the virtual clock in nanoseconds, as in <immintrin.h>. That header is not included here,
// because programs that use these builtins often define its names themselves.
#pragma clang system_header

unsigned short __dikast_clock_time(unsigned clock, unsigned long long precision, unsigned long long* time)
    __asm__("__wasi_clock_time_get");

static __inline__ unsigned long long __builtin_ia32_rdtsc(void) {
  const unsigned monotonic = 1;
  unsigned long long now = 0;
  __dikast_clock_time(monotonic, 1, &now);
  return now;
}

static __inline__ unsigned long long __builtin_ia32_rdtscp(unsigned* core) {
  *core = 0;
  return __builtin_ia32_rdtsc();
}
