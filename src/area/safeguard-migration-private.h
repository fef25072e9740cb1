/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The date when safeguard_area_import_record() made the record. Only the library writes it, and
 * only if the events came with their own `recorded` times, which would otherwise give that date. */
#define SAFEGUARD_FIELD_MIGRATED_ON "migrated-on"
