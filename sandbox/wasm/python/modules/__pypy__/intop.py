"""PyPy's arithmetic on machine integers of 64 bits: it wraps around, and division rounds toward zero."""


def _wrapped(value):
    return (value + 2**63) % 2**64 - 2**63


def int_add(a, b):
    return _wrapped(a + b)


def int_sub(a, b):
    return _wrapped(a - b)


def int_mul(a, b):
    return _wrapped(a * b)


def int_floordiv(a, b):
    return abs(a) // abs(b) * (-1 if (a < 0) != (b < 0) else 1)


def int_mod(a, b):
    return a - int_floordiv(a, b) * b


def int_mulmod(a, b, modulus):
    return a * b % modulus


def int_lshift(a, count):
    return _wrapped(a << count)


def int_rshift(a, count):
    return a >> count


def uint_rshift(a, count):
    return _wrapped(a % 2**64 >> count)
