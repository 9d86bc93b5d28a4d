// The older name that glibc keeps for an aligned allocation.
#pragma clang system_header
#include <stdlib.h>

static __inline__ void* memalign(size_t alignment, size_t bytes) { return aligned_alloc(alignment, bytes); }
