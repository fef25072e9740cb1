/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A timescale that was expanded from a short form has this key. It has no source to justify an
 * unusual limit, so it is checked more strictly than a long form. */
#define SAFEGUARD_SHORT_MARK "x-short-form"
