// Keeps freed small blocks for the next request of their size, as glibc does with its tcache and fastbins. Everything
// else goes to `heap.cc` and the C library's allocator, whose functions have other names for that (`allocator.ts`).
#include <cstddef>
#include <cstdint>
#include <cstring>

extern "C" {
void* heapMalloc(size_t) __asm__("mallo%");
void heapFree(void*) __asm__("fre%");
void* heapCalloc(size_t, size_t) __asm__("callo%");
void* heapRealloc(void*, size_t) __asm__("reallo%");
void* heapAlignedAlloc(size_t, size_t) __asm__("aligned_allo%");
int heapMemalign(void**, size_t, size_t) __asm__("posix_memalig%");
}

namespace {

/** A block's size includes the word before it, and is a multiple of this. */
constexpr size_t STEP = 16;
/** Any number of blocks up to this size are kept. */
constexpr size_t TINY = 128;
/** Blocks up to this size are kept while there are few. */
constexpr size_t SMALL = 1040;
constexpr size_t SMALL_REQUEST = SMALL - sizeof(size_t);
/** The heap does not grow while more than this is kept, so kept blocks add no more than this to a program's memory. */
constexpr size_t KEPT_BYTES_MAX = 64 * 1024;
/** A few kept blocks can split a free range, so none is kept when this much is requested. */
constexpr size_t LARGE_REQUEST = 32 * 1024;
/** Marks a kept block. A program's own data rarely has this value, and then only makes `free` slower. */
constexpr uint32_t MARK = 0xa7c3'59e1;

struct Block {
  Block* next;
  uint32_t mark;
};

/** The kept blocks of each size, the most recently freed first. */
Block* lists[SMALL / STEP + 1];
size_t keptBytes;

inline Block*& listOf(size_t size) { return *reinterpret_cast<Block**>(reinterpret_cast<char*>(lists) + size / 4); }
static_assert(STEP / sizeof(Block*) == 4);

/** Gives all kept blocks back, so that they merge with their neighbours and serve other sizes. */
[[gnu::noinline]] void releaseAll() {
  for (Block*& list : lists) {
    while (Block* const block = list) {
      list = block->next;
      block->mark = 0;
      heapFree(block);
    }
  }
  keptBytes = 0;
}

/** Precedes every request that may make the heap grow. */
inline void makeRoom(size_t bytes) {
  if (keptBytes > (bytes < LARGE_REQUEST ? KEPT_BYTES_MAX : 0)) releaseAll();
}

inline void* allocate(size_t bytes) {
  if (bytes <= SMALL_REQUEST) {
    const size_t size = (bytes + sizeof(size_t) + STEP - 1) & -STEP;
    if (Block* const block = listOf(size)) {
      listOf(size) = block->next;
      block->mark = 0;
      keptBytes -= size;
      return block;
    }
  }
  makeRoom(bytes);
  return heapMalloc(bytes);
}

/** A block that is freed twice ends the program, as with glibc. Its list would otherwise become a circle. */
[[gnu::noinline]] void trapIfKept(const Block* block, size_t size) {
  for (const Block* kept = listOf(size); kept; kept = kept->next)
    if (kept == block) __builtin_trap();
}

}  // namespace

// These are weak, because a program may define any of them itself.
extern "C" {

[[gnu::weak]] void* malloc(size_t bytes) { return allocate(bytes); }

[[gnu::weak]] void free(void* address) {
  if (!address) return;
  Block* const block = static_cast<Block*>(address);
  const size_t size = static_cast<size_t*>(address)[-1] & -STEP;
  if (size > SMALL) return heapFree(address);
  if (block->mark == MARK) trapIfKept(block, size);
  if (size > TINY && keptBytes >= KEPT_BYTES_MAX) return heapFree(address);
  *block = {listOf(size), MARK};
  listOf(size) = block;
  keptBytes += size;
}

[[gnu::weak]] void* calloc(size_t count, size_t size) {
  const uint64_t bytes = uint64_t(count) * size;
  if (bytes > SMALL_REQUEST) {
    makeRoom(bytes);
    return heapCalloc(count, size);
  }
  void* const block = allocate(bytes);
  return block ? std::memset(block, 0, bytes) : nullptr;
}

[[gnu::weak]] void* realloc(void* block, size_t bytes) {
  if (!block) return allocate(bytes);
  makeRoom(bytes);
  return heapRealloc(block, bytes);
}

[[gnu::weak]] void* aligned_alloc(size_t alignment, size_t bytes) {
  makeRoom(bytes);
  return heapAlignedAlloc(alignment, bytes);
}

[[gnu::weak]] int posix_memalign(void** block, size_t alignment, size_t bytes) {
  makeRoom(bytes);
  return heapMemalign(block, alignment, bytes);
}
}
