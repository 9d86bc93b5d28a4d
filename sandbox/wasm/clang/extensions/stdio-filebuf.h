// `stdio_filebuf` of <ext/stdio_filebuf.h>: a stream buffer over a file that is already open.
#pragma clang system_header
#include <cstdio>
#include <ios>
#include <streambuf>
#include <vector>

// <unistd.h> would take common names such as `read`, `link` and `pipe` from the program.
long __dikast_read(int, void*, size_t) __asm__("read");
long __dikast_write(int, const void*, size_t) __asm__("write");

namespace __gnu_cxx {

template <class Char>
class stdio_filebuf;

template <>
class stdio_filebuf<char> : public std::streambuf {
 public:
  stdio_filebuf(int descriptor, std::ios_base::openmode mode, size_t size = BUFSIZ)
      : descriptor_(descriptor), buffer_(size == 0 ? 1 : size) {
    if (mode & std::ios_base::out) setp(buffer_.data(), buffer_.data() + buffer_.size());
  }
  stdio_filebuf(FILE* file, std::ios_base::openmode mode, size_t size = BUFSIZ) : stdio_filebuf(fileno(file), mode, size) {
    if (mode & std::ios_base::out) fflush(file);
  }
  ~stdio_filebuf() override { sync(); }

  int fd() const { return descriptor_; }

 protected:
  int_type underflow() override {
    const long count = __dikast_read(descriptor_, buffer_.data(), buffer_.size());
    if (count <= 0) return EOF;
    setg(buffer_.data(), buffer_.data(), buffer_.data() + count);
    return traits_type::to_int_type(*gptr());
  }

  int_type overflow(int_type next) override {
    if (pbase() == nullptr || sync() != 0) return EOF;
    return next == EOF ? 0 : sputc(char(next));
  }

  int sync() override {
    for (const char* from = pbase(); from != pptr();) {
      const long count = __dikast_write(descriptor_, from, pptr() - from);
      if (count <= 0) return -1;
      from += count;
    }
    setp(pbase(), epptr());
    return 0;
  }

 private:
  int descriptor_;
  std::vector<char> buffer_;
};

}  // namespace __gnu_cxx
