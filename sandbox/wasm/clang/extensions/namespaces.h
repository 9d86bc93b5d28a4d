// Namespaces in which GCC has other versions of the standard's containers and algorithms.
#pragma clang system_header
#include <cstddef>

namespace std::__cxx11 { using namespace std; }
namespace std::tr1 { using namespace std; }
namespace __gnu_debug { using namespace std; }
namespace __gnu_parallel { using namespace std; }
