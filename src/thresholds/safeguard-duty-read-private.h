/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-duties-private.h"

/* Reads the section `thresholds.duties` of the packs. */
typedef struct _SafeguardDutyReader SafeguardDutyReader;

/* All arguments must outlive the reader. @vocabulary has the national facts. */
SafeguardDutyReader *safeguard_duty_reader_new (SafeguardLayers *layers,
                                                SafeguardVocabulary *vocabulary,
                                                SafeguardTimescales *timescales,
                                                SafeguardIssueLog *log);
void safeguard_duty_reader_free (SafeguardDutyReader *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardDutyReader, safeguard_duty_reader_free)
/* Never returns NULL. Errors go in the log. */
SafeguardDuty *safeguard_duty_read (SafeguardDutyReader *self, const SafeguardRule *rule);
