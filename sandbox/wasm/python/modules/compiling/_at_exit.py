"""What a program can notice of CPython's shutdown: finalizers run, and open files are flushed.

A real shutdown frees every object, which would take much of a program's time. Even a search through them is made only if
there is a sign of something to find.
"""
import gc
import io
import sys
from itertools import compress

_WRITERS = io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom


def _count_writers():
    """Each instance refers to its class, and each wrapper to its buffer."""
    return [*map(sys.getrefcount, (io.BufferedWriter, io.BufferedRandom, _buffer))]


def begin():
    global _stdout, _buffer, _writers
    _stdout, _buffer = sys.stdout, sys.stdout.buffer
    _writers = _count_writers()


def _quietly(target, method):
    try:
        getattr(target, method)()
    except BaseException:
        pass


def finish():
    # A metaclass can make even the search fail.
    _quietly(_finalize, "__call__")
    _quietly(_stdout, "flush")


def _finalize():
    flushed, sys.stdout = sys.stdout, _stdout
    values = list(getattr(sys.modules.get("__main__"), "__dict__", {}).values())
    classes = [each for each in values if issubclass(type(each), type)]
    finalized = {each for each in classes if type(getattr(each, "__del__", None)) is type(finish)}
    found = [each for each in values if io.IOBase.__base__ in type(each).__mro__ and type(each) not in finalized]
    if finalized or _count_writers() != _writers:
        objects = gc.get_objects()
        found += compress(objects, map(finalized.union(_WRITERS).__contains__, map(type, objects)))
    for each in found:
        if type(each) in finalized:
            _quietly(each, "__del__")
    for each in found:
        if type(each) not in finalized and each is not flushed and each is not _stdout:
            _quietly(each, "flush")
