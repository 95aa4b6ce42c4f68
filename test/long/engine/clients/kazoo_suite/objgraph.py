"""Replaces the package `objgraph`: kazoo's tests use only this function."""

import gc


def count(type_name):
    """Return the number of live objects whose type has this name."""
    return sum(type(each).__name__ == type_name for each in gc.get_objects())
