"""Sorted lists, sets and dictionaries with the interface of the sortedcontainers package, version 2.4.

This is dikast's own implementation of that interface.
"""
from .sorteddict import SortedDict, SortedItemsView, SortedKeysView, SortedValuesView
from .sortedlist import SortedKeyList, SortedList, SortedListWithKey
from .sortedset import SortedSet

__version__ = "2.4.0"
__all__ = [name for name in dir() if name.startswith("Sorted")]
