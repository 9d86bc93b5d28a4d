"""The Python side of word-size/: what its functions call, and the reports of the differences that remain."""
import collections
import decimal
import fractions
import operator
import sys

_MODULUS = 2**61 - 1


def _bounds(a, lo, hi):
    lo, hi = operator.index(lo), -1 if hi is None else operator.index(hi)
    if not -2**63 <= min(lo, hi) <= max(lo, hi) < 2**63:
        raise OverflowError("Python int too large to convert to C ssize_t")
    if lo < 0:
        raise ValueError("lo must be non-negative")
    return lo, len(a) if hi == -1 else hi


def bisect_left(a, x, lo=0, hi=None, *, key=None):
    lo, hi = _bounds(a, lo, hi)
    while lo < hi:
        middle = (lo + hi) // 2
        if (a[middle] if key is None else key(a[middle])) < x:
            lo = middle + 1
        else:
            hi = middle
    return lo


def bisect_right(a, x, lo=0, hi=None, *, key=None):
    lo, hi = _bounds(a, lo, hi)
    while lo < hi:
        middle = (lo + hi) // 2
        if x < (a[middle] if key is None else key(a[middle])):
            hi = middle
        else:
            lo = middle + 1
    return lo


_TENTH = pow(10, -1, _MODULUS)


def hash_of_decimal(number):
    sign, digits, exponent = decimal.Decimal.as_tuple(number)
    if exponent == "N":
        raise TypeError("Cannot hash a signaling NaN value")
    if exponent == "n":
        return object.__hash__(number)
    if exponent == "F":
        return hash(float(number))
    result = 0
    for digit in digits:
        result = (result * 10 + digit) % _MODULUS
    result = result * pow(_TENTH if exponent < 0 else 10, abs(exponent), _MODULUS) % _MODULUS
    return -result if sign else result


FALLBACKS = bisect_left, bisect_right, hash_of_decimal

_SIZES = "objects are smaller on this judge than in a 64-bit Python"
_DECIMALS = f"the precision and the exponents of decimals end at {decimal.MAX_PREC:,} on this judge"
_DIFFERENCES = {
    **dict.fromkeys(("getsizeof", "__sizeof__", "tracemalloc"), _SIZES),
    **dict.fromkeys(("MAX_PREC", "MAX_EMAX", "MIN_EMIN", "MIN_ETINY", "Emax", "Emin"), _DECIMALS),
    "MAXREPEAT": "a regular expression repeats at most 2,147,483,646 times on this judge",
}


def warn(code):
    """Writes a warning for each difference that the compiled file names."""
    found, codes = {}, [code]
    for each in codes:
        codes += [inner for inner in each.co_consts if isinstance(inner, type(code))]
        for name in each.co_names:
            if name in _DIFFERENCES:
                found.setdefault(_DIFFERENCES[name], name)
    for difference, name in found.items():
        print(f"{code.co_filename}: warning: {name}: {difference} [differs]", file=sys.stderr)


def explain(error):
    """Adds a note to an uncaught exception that a 64-bit Python may not have raised."""
    signs = "C ssize_t", "C long", "C unsigned long", "C size_t", "2147483647", "repetition number", "is too long"
    if isinstance(error, OverflowError) and any(sign in str(error) for sign in signs):
        error.add_note("note: this judge's Python has 32 bits. If the number is below 2**63, this may work at home.")
    elif isinstance(error, (decimal.Overflow, decimal.InvalidOperation)):
        error.add_note(f"note: {_DECIMALS}.")


_info = dict(width=64, modulus=_MODULUS, inf=314159, nan=0, imag=1000003, algorithm="siphash13", hash_bits=64,
             seed_bits=128, cutoff=0)
sys.hash_info = collections.namedtuple("hash_info", _info, module="sys")(**_info)
type(sys.hash_info).__name__ = "sys.hash_info"
fractions._PyHASH_MODULUS = _MODULUS
