// WASI's `clock` counts nanoseconds, and that of Linux microseconds. <time.h> leads here (`wide-types.ts`).
extern "C" long long clock();
extern "C" long long __wide_clock() { return clock() / 1000; }
