// Members of GCC's `bitset`. A header cannot add members, so these are the ones that check their position.
#pragma clang system_header

#define _Unchecked_set set
#define _Unchecked_reset reset
#define _Unchecked_flip flip
#define _Unchecked_test test
