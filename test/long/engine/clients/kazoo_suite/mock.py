"""kazoo 2.8's tests import the old package `mock`, which is `unittest.mock` since Python 3.3."""

from unittest.mock import *  # noqa: F401,F403
