// GCC allows `uniform_int_distribution<char>`.
#pragma clang system_header
#include <random>

template <> struct std::__libcpp_random_is_valid_inttype<char> : std::true_type {};
template <> struct std::__libcpp_random_is_valid_inttype<bool> : std::true_type {};
