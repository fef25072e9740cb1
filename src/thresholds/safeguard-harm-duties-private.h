/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-duties-private.h"

/* The ids of the duties that respond to harm of any kind. The list ends in NULL. */
static const char *const safeguard_harm_duties[]
    = {SAFEGUARD_DUTY_ENQUIRIES, SAFEGUARD_DUTY_SUSPECTED_HARM, SAFEGUARD_DUTY_POSSIBLE_HARM, NULL};
