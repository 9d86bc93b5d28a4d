// The usual forms of `new` and `delete`. The library's were built without optimization. A program may replace any of
// them, so each is weak and calls the one that the standard names.
#include <cstdlib>
#include <new>

void __throw_bad_alloc_shim();

[[gnu::weak]] void* operator new(std::size_t bytes) {
  for (;;) {
    if (void* const block = std::malloc(bytes)) return block;
    if (const std::new_handler handler = std::get_new_handler()) handler();
    else __throw_bad_alloc_shim();
  }
}

[[gnu::weak]] void* operator new[](std::size_t bytes) { return operator new(bytes); }
[[gnu::weak]] void operator delete(void* block) noexcept { std::free(block); }
[[gnu::weak]] void operator delete(void* block, std::size_t) noexcept { operator delete(block); }
[[gnu::weak]] void operator delete[](void* block) noexcept { operator delete(block); }
[[gnu::weak]] void operator delete[](void* block, std::size_t) noexcept { operator delete[](block); }
