// GCC's builtins for every processor that clang lacks.
#pragma clang system_header

// The third argument only gives the type of the result.
#ifdef __cplusplus
#define __OVERFLOWS(NAME) \
  template <class A, class B, class Result> constexpr bool NAME##_p(A a, B b, Result result) { return NAME(a, b, &result); }
__OVERFLOWS(__builtin_add_overflow) __OVERFLOWS(__builtin_sub_overflow) __OVERFLOWS(__builtin_mul_overflow)
#undef __OVERFLOWS
#define __dikast_global ::
#else
#define __builtin_add_overflow_p(a, b, result) __builtin_add_overflow(a, b, &(__typeof_unqual__(result)){result})
#define __builtin_sub_overflow_p(a, b, result) __builtin_sub_overflow(a, b, &(__typeof_unqual__(result)){result})
#define __builtin_mul_overflow_p(a, b, result) __builtin_mul_overflow(a, b, &(__typeof_unqual__(result)){result})
#define __dikast_global
#endif

#define __builtin_bswap128(...) __builtin_bswapg((unsigned __int128)(__VA_ARGS__))
#define __builtin_assoc_barrier(...) (__VA_ARGS__)
#define __builtin_clrsbimax __builtin_clrsbll
#define __builtin_clzimax __builtin_clzll
#define __builtin_ctzimax __builtin_ctzll
#define __builtin_ffsimax __builtin_ffsll
#define __builtin_parityimax __builtin_parityll
#define __builtin_popcountimax __builtin_popcountll
#define __builtin_copysignq __builtin_copysignf128
#define __builtin_fabsq __builtin_fabsf128
#define __builtin_huge_valq __builtin_huge_valf128
#define __builtin_infq __builtin_inff128
#define __builtin_nanq __builtin_nanf128

#define __builtin_iceil(...) ((int)__builtin_ceil(__VA_ARGS__))
#define __builtin_lceil(...) ((long long)__builtin_ceil(__VA_ARGS__))
#define __builtin_llceil(...) ((long long)__builtin_ceil(__VA_ARGS__))
#define __builtin_ifloor(...) ((int)__builtin_floor(__VA_ARGS__))
#define __builtin_lfloor(...) ((long long)__builtin_floor(__VA_ARGS__))
#define __builtin_llfloor(...) ((long long)__builtin_floor(__VA_ARGS__))
#define __builtin_irint(...) ((int)__builtin_rint(__VA_ARGS__))
#define __builtin_iround(...) ((int)__builtin_round(__VA_ARGS__))

// These are the C library's functions.
#define __builtin_exit __dikast_global exit
#define __builtin__Exit __dikast_global _Exit
#define __builtin_aligned_alloc __dikast_global aligned_alloc
#define __builtin_posix_memalign __dikast_global posix_memalign
#define __builtin_imaxabs __dikast_global imaxabs
#define __builtin_strnlen __dikast_global strnlen
#define __builtin_putchar __dikast_global putchar
#define __builtin_putchar_unlocked __dikast_global putchar_unlocked
#define __builtin_putc __dikast_global putc
#define __builtin_putc_unlocked __dikast_global putc_unlocked
#define __builtin_puts __dikast_global puts
#define __builtin_fputc __dikast_global fputc
#define __builtin_fputc_unlocked __dikast_global fputc_unlocked
#define __builtin_fputs __dikast_global fputs
#define __builtin_fputs_unlocked __dikast_global fputs_unlocked
#define __builtin_fwrite __dikast_global fwrite
#define __builtin_fwrite_unlocked __dikast_global fwrite_unlocked
#define __builtin_isalnum __dikast_global isalnum
#define __builtin_isalpha __dikast_global isalpha
#define __builtin_isblank __dikast_global isblank
#define __builtin_iscntrl __dikast_global iscntrl
#define __builtin_isdigit __dikast_global isdigit
#define __builtin_isgraph __dikast_global isgraph
#define __builtin_islower __dikast_global islower
#define __builtin_isprint __dikast_global isprint
#define __builtin_ispunct __dikast_global ispunct
#define __builtin_isspace __dikast_global isspace
#define __builtin_isupper __dikast_global isupper
#define __builtin_isxdigit __dikast_global isxdigit
#define __builtin_tolower __dikast_global tolower
#define __builtin_toupper __dikast_global toupper
#define __builtin_puts_unlocked __builtin_puts
