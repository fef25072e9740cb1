# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the C file that embeds the packs' images in the library.

Usage: embed_images.py IMAGES OUTPUT, where both files are in one folder.
"""
import hashlib
import pathlib
import sys

# ccache does not notice when an embedded file changes, and would return old rules. The digest changes the source too.
SOURCE = '''/* Generated from {name}, whose SHA-256 is {digest}. */
#include "safeguard-bundled-images-private.h"

/* GVariant reads its data in place, if that is aligned. */
alignas (8) const guint8 safeguard_images_data[] = {{
#embed "{name}"
}};
const gsize safeguard_images_size = sizeof safeguard_images_data;
'''


def main(images: pathlib.Path, output: pathlib.Path) -> None:
    output.write_text(SOURCE.format(name=images.name, digest=hashlib.sha256(images.read_bytes()).hexdigest()))


if __name__ == '__main__':
    main(*map(pathlib.Path, sys.argv[1:]))
