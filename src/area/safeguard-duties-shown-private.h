/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The library writes this in each new event that has the field. Events from before version 1.6 lack
 * it, so the rules can tell that nobody was asked to record the duties that they start. */
#define SAFEGUARD_FIELD_DUTIES_SHOWN "duties-shown"
