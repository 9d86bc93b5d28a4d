"""A version of functools.lru_cache for programs that raise the recursion limit.

The usual wrapper is C code, so each level of recursion takes 500 bytes of the C stack, which ends after 20,000 levels.
Calls from Python code to Python code take none of it. The wrapper here is Python code with the function's own parameters.
"""
import functools
import sys
from collections import OrderedDict

_usual_wrapper = functools._lru_cache_wrapper
_set_limit, _get_limit = sys.setrecursionlimit, sys.getrecursionlimit
_VARIADIC = 0x04 | 0x08
_LIMIT_MAX = 2**31 - 1

_TEMPLATE = """
def make(_function, _cache, _absent, _size):
    _hits = _misses = 0
    def wrapper({parameters}):
        nonlocal _hits, _misses
        _key = {key}
        _result = _cache.get(_key, _absent)
        if _result is not _absent:
            _hits += 1
            {on_hit}
            return _result
        _misses += 1
        _cache[_key] = _result = _function({parameters})
        {on_miss}
        return _result
    def clear():
        nonlocal _hits, _misses
        _hits = _misses = 0
        _cache.clear()
    return wrapper, clear, lambda: (_hits, _misses, _size, len(_cache))
"""


@functools.cache
def _maker(names, is_bounded):
    namespace = {}
    source = _TEMPLATE.format(
        parameters=", ".join(names),
        key=", ".join(names),
        on_hit="_cache.move_to_end(_key)" if is_bounded else "",
        on_miss="if len(_cache) > _size: _cache.popitem(False)" if is_bounded else "",
    )
    exec(compile(source, "<lru_cache>", "exec"), namespace)
    return namespace["make"]


def _wrapper(function, maxsize, typed, info_type):
    if type(function) is not type(_wrapper) or typed or maxsize == 0:
        return _usual_wrapper(function, maxsize, typed, info_type)
    code = function.__code__
    names = code.co_varnames[:code.co_argcount]
    is_taken = not {"_function", "_cache", "_absent", "_size", "_hits", "_misses", "_key", "_result", "len"}.isdisjoint(names)
    if not names or is_taken or code.co_kwonlyargcount or code.co_flags & _VARIADIC:
        return _usual_wrapper(function, maxsize, typed, info_type)
    _count_two_frames_as_one()
    cache = {} if maxsize is None else OrderedDict()
    wrapper, wrapper.cache_clear, info = _maker(names, maxsize is not None)(function, cache, object(), maxsize)
    wrapper.__defaults__ = function.__defaults__
    wrapper.cache_info = lambda: info_type(*info())
    return wrapper


def _count_two_frames_as_one():
    """The usual wrapper does not count against the recursion limit, so the real limit is twice the program's."""
    if sys.setrecursionlimit is not _set_limit:
        return

    def setrecursionlimit(limit):
        _set_limit(limit)
        _set_limit(min(2 * limit, _LIMIT_MAX))
        sys.getrecursionlimit = lambda: limit

    sys.setrecursionlimit = setrecursionlimit
    setrecursionlimit(_get_limit())


def install():
    functools._lru_cache_wrapper = _wrapper
