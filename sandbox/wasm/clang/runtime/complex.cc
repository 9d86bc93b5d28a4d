// The division of complex numbers by Smith's method, as with g++ (the linker is told so). The compiler's own library was
// built without optimization, and is still used for extreme operands.
namespace {

template <class Real, class Complex, Complex inLibrary(Real, Real, Real, Real)>
Complex quotient(Real a, Real b, Real c, Real d) {
  const auto magnitude = [](Real x) { return x < 0 ? -x : x; };
  const bool isSteep = magnitude(c) < magnitude(d);
  const Real larger = isSteep ? d : c, smaller = isSteep ? c : d;
  constexpr Real LARGE = 1e100;
  const bool isModerate = magnitude(larger) > 1 / LARGE && magnitude(a) + magnitude(b) + magnitude(larger) < LARGE;
  if (!isModerate) return inLibrary(a, b, c, d);
  const Real ratio = smaller / larger, divisor = smaller * ratio + larger;
  if (isSteep) return Complex{(a * ratio + b) / divisor, (b * ratio - a) / divisor};
  return Complex{(b * ratio + a) / divisor, (b - a * ratio) / divisor};
}

}  // namespace

#define WRAP(Real, name)                                                           \
  extern "C" _Complex Real __real_##name(Real, Real, Real, Real);                  \
  extern "C" _Complex Real __wrap_##name(Real a, Real b, Real c, Real d) {         \
    return quotient<Real, _Complex Real, __real_##name>(a, b, c, d);               \
  }
WRAP(double, __divdc3)
WRAP(long double, __divtc3)
