// A program has one version of each function here, and its processor has every feature, as in <immintrin.h>.
#pragma clang system_header

#define __builtin_cpu_init() ((void)0)
#define __builtin_cpu_supports(feature) 1
#define __builtin_cpu_is(model) 0
#define target_clones(...) __unused__
#define regparm(count) __unused__
