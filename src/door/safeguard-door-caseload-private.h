/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-door-files-private.h"

/* The member "deadlines" of a caseload's answer: every deadline of every child, met ones too. */
void safeguard_door_write_all_deadlines (SafeguardCaseload *caseload, SafeguardJson *builder);
