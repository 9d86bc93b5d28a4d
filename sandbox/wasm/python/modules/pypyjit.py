"""PyPy's JIT settings. CPython has no such JIT, so they do nothing."""


def set_param(*args, **kwargs):
    pass


def residual_call(function, *args, **kwargs):
    return function(*args, **kwargs)


def dont_trace_here(*args):
    pass


def releaseall():
    pass
