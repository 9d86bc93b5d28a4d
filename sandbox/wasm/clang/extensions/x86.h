// GCC's builtins behind the scalar intrinsics of <immintrin.h>, and the processor's random numbers.
#pragma clang system_header
#include <immintrin.h>

#define __builtin_ia32_pause() _mm_pause()
#define __builtin_ia32_lfence() _mm_lfence()
#define __builtin_ia32_mfence() _mm_mfence()
#define __builtin_ia32_sfence() _mm_sfence()
#define __builtin_ia32_stmxcsr() _mm_getcsr()
#define __builtin_ia32_ldmxcsr(state) _mm_setcsr(state)
#define __builtin_ia32_bsrsi __bsrd
#define __builtin_ia32_bsrdi __bsrq
#define __builtin_ia32_lzcnt_u32 _lzcnt_u32
#define __builtin_ia32_lzcnt_u64 _lzcnt_u64
#define __builtin_ia32_tzcnt_u32 _tzcnt_u32
#define __builtin_ia32_tzcnt_u64 _tzcnt_u64
#define __builtin_ia32_pdep_si _pdep_u32
#define __builtin_ia32_pdep_di _pdep_u64
#define __builtin_ia32_pext_si _pext_u32
#define __builtin_ia32_pext_di _pext_u64
#define __builtin_ia32_bzhi_si _bzhi_u32
#define __builtin_ia32_bzhi_di _bzhi_u64
#define __builtin_ia32_bextr_u32 __bextr_u32
#define __builtin_ia32_bextr_u64 __bextr_u64
#define __builtin_ia32_addcarryx_u32 _addcarry_u32
#define __builtin_ia32_addcarryx_u64 _addcarry_u64
#define __builtin_ia32_sbb_u32 _subborrow_u32
#define __builtin_ia32_sbb_u64 _subborrow_u64
#define __builtin_ia32_crc32qi _mm_crc32_u8
#define __builtin_ia32_crc32hi _mm_crc32_u16
#define __builtin_ia32_crc32si _mm_crc32_u32
#define __builtin_ia32_crc32di _mm_crc32_u64
#define __blsi_u32 _blsi_u32
#define __blsi_u64 _blsi_u64
#define __blsr_u32 _blsr_u32
#define __blsr_u64 _blsr_u64
#define __blsmsk_u32 _blsmsk_u32
#define __blsmsk_u64 _blsmsk_u64
#define __andn_u32 _andn_u32
#define __andn_u64 _andn_u64

// The sandbox's random bytes are the same in every run.
unsigned short __dikast_random_bytes(unsigned char* bytes, size_t count) __asm__("__wasi_random_get");
#define __RANDOM(NAME, T) \
  static __inline__ int NAME(T* value) { return __dikast_random_bytes((unsigned char*)value, sizeof *value) == 0; }
#define __STEPS(BITS, T) \
  __RANDOM(_rdrand##BITS##_step, T) __RANDOM(_rdseed##BITS##_step, T) __RANDOM(__builtin_ia32_rdrand##BITS##_step, T)
__STEPS(16, unsigned short) __STEPS(32, unsigned) __STEPS(64, unsigned long long)
#undef __STEPS
#undef __RANDOM
