// `__builtin_shuffle` picks the elements of one or two vectors by a vector of indices, which wrap around. C has no
// templates, and a macro would split `(V){3, 2, 1, 0}` at its commas, so each type of vector has its overloads.
#pragma clang system_header

#define __VECTOR(T, BYTES) T __attribute__((__vector_size__(BYTES)))
#define __OVERLOAD static __inline__ __attribute__((__overloadable__, __always_inline__))
// Unrolled, so that constant indices become one instruction.
#define __PICK(T, BYTES, ELEMENT)                    \
  {                                                  \
    const int count = BYTES / sizeof(T);             \
    __VECTOR(T, BYTES) result = a;                   \
    _Pragma("unroll") for (int i = 0; i < count; i++) result[i] = ELEMENT; \
    return result;                                   \
  }
#define __SHUFFLE(T, INDEX, BYTES)                                                                                 \
  __OVERLOAD __VECTOR(T, BYTES) __builtin_shuffle(__VECTOR(T, BYTES) a, __VECTOR(INDEX, BYTES) at)                 \
      __PICK(T, BYTES, a[at[i] & (count - 1)])                                                                     \
  __OVERLOAD __VECTOR(T, BYTES) __builtin_shuffle(__VECTOR(T, BYTES) a, __VECTOR(T, BYTES) b, __VECTOR(INDEX, BYTES) at) \
      __PICK(T, BYTES, at[i] & count ? b[at[i] & (count - 1)] : a[at[i] & (count - 1)])
#define __SHUFFLES(T, INDEX) __SHUFFLE(T, INDEX, 8) __SHUFFLE(T, INDEX, 16) __SHUFFLE(T, INDEX, 32) __SHUFFLE(T, INDEX, 64)

__SHUFFLES(char, char)
__SHUFFLES(signed char, char)
__SHUFFLES(unsigned char, char)
__SHUFFLES(short, short)
__SHUFFLES(unsigned short, short)
__SHUFFLES(int, int)
__SHUFFLES(unsigned, int)
__SHUFFLES(float, int)
__SHUFFLES(long long, long long)
__SHUFFLES(unsigned long long, long long)
__SHUFFLES(double, long long)

#undef __SHUFFLES
#undef __SHUFFLE
#undef __PICK
#undef __OVERLOAD
#undef __VECTOR
