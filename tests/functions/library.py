# SPDX-License-Identifier: LGPL-2.1-or-later
"""Loads the library without its Python overrides, and with a home folder of its own."""
import ctypes
import os
import pathlib
import sys
import tempfile

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']).resolve()
SCRATCH = tempfile.TemporaryDirectory()
os.environ.update(dict.fromkeys(('HOME', 'XDG_DATA_HOME', 'XDG_CONFIG_HOME', 'XDG_CACHE_HOME'), SCRATCH.name))
os.environ['GIO_USE_VFS'] = 'local'
os.environ.pop('G_DEBUG', None)
sys.modules['gi.overrides.Safeguard'] = None

import gi  # noqa: E402
gi.require_version('Safeguard', '1')
from gi.repository import Gio, GLib, GObject, Safeguard as S  # noqa: E402, F401

LIBRARY = ctypes.CDLL('libsafeguard-1.so.0')
