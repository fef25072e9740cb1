/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Empties every SafeguardUnderstood in the process, because any of them may have an erased name. */
void safeguard_understood_forget_all (void);
