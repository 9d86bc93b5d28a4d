"""PyPy's builders of strings and bytes."""


class _Builder:
    def __init__(self, size=0):
        self._parts = []
        self.append = self._parts.append

    def append_slice(self, text, start, end):
        self._parts.append(text[start:end])

    def build(self):
        return self._empty.join(self._parts)

    def __len__(self):
        return sum(map(len, self._parts))


class StringBuilder(_Builder):
    _empty = ""


class BytesBuilder(_Builder):
    _empty = b""


UnicodeBuilder = StringBuilder
