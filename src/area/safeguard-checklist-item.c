/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-checklist-item-private.h"

#include "safeguard-clock-private.h"

G_DEFINE_ENUM_TYPE (SafeguardItemState,
                    safeguard_item_state,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ITEM_STATE_DONE, "done"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ITEM_STATE_DUE, "due"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ITEM_STATE_OVERDUE, "overdue"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ITEM_STATE_LATER, "later"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ITEM_STATE_NOT_NEEDED, "not-needed"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ITEM_STATE_NOT_RECORDED, "not-recorded"))

/**
 * SafeguardChecklistItem:
 *
 * One step of a record's process, with its state, who is responsible and its dates.
 *
 * ```c
 * GListModel *checklist = safeguard_result_get_checklist (result);
 *
 * for (guint i = 0; i < g_list_model_get_n_items (checklist); i++)
 *   {
 *     g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (checklist, i);
 *
 *     if (safeguard_checklist_item_get_state (item) == SAFEGUARD_ITEM_STATE_OVERDUE)
 *       g_print ("%s\n", safeguard_checklist_item_get_name (item));
 *   }
 * ```
 *
 * An item is immutable and may be shared between threads.
 *
 * Since: 1.3
 */
struct _SafeguardChecklistItem
{
  GObject parent_instance;

  SafeguardItemParts parts; /* the item owns the strings */
};

G_DEFINE_FINAL_TYPE (SafeguardChecklistItem, safeguard_checklist_item, G_TYPE_OBJECT)

#define IS_USABLE(self) (SAFEGUARD_IS_CHECKLIST_ITEM (self) && (self)->parts.id != NULL)

enum
{
  PROP_ID = 1,
  PROP_NAME,
  PROP_SECTION,
  PROP_STATE,
  PROP_WHO,
  PROP_DUE,
  PROP_SUGGESTED,
  PROP_DONE,
  PROP_ACT,
  PROP_SUBJECT,
};

static GDate *
dup_date (SafeguardDayNumber day)
{
  return day != 0 ? safeguard_day_number_to_date (day) : NULL;
}

static void
safeguard_checklist_item_finalize (GObject *object)
{
  SafeguardChecklistItem *self = SAFEGUARD_CHECKLIST_ITEM (object);

  g_free ((char *)self->parts.id);
  g_free ((char *)self->parts.name);
  g_free ((char *)self->parts.section);
  g_free ((char *)self->parts.who);
  g_free ((char *)self->parts.act);
  g_free ((char *)self->parts.subject);

  G_OBJECT_CLASS (safeguard_checklist_item_parent_class)->finalize (object);
}

static void
safeguard_checklist_item_get_property (GObject *object, guint id, GValue *value, GParamSpec *spec)
{
  SafeguardChecklistItem *self = SAFEGUARD_CHECKLIST_ITEM (object);

  switch (id)
    {
    case PROP_ID:
      g_value_set_string (value, self->parts.id);
      break;
    case PROP_NAME:
      g_value_set_string (value, self->parts.name);
      break;
    case PROP_SECTION:
      g_value_set_string (value, self->parts.section);
      break;
    case PROP_STATE:
      g_value_set_enum (value, (int)self->parts.state);
      break;
    case PROP_WHO:
      g_value_set_string (value, self->parts.who);
      break;
    case PROP_DUE:
      g_value_take_boxed (value, dup_date (self->parts.due));
      break;
    case PROP_SUGGESTED:
      g_value_set_boolean (value, self->parts.suggested);
      break;
    case PROP_DONE:
      g_value_take_boxed (value, dup_date (self->parts.done));
      break;
    case PROP_ACT:
      g_value_set_string (value, self->parts.act);
      break;
    case PROP_SUBJECT:
      g_value_set_string (value, self->parts.subject);
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, spec);
    }
}

static void
safeguard_checklist_item_class_init (SafeguardChecklistItemClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GParamFlags flags = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;

  object_class->finalize = safeguard_checklist_item_finalize;
  object_class->get_property = safeguard_checklist_item_get_property;

  /**
   * SafeguardChecklistItem:id:
   *
   * See [method@ChecklistItem.get_id].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_ID,
                                   g_param_spec_string ("id", NULL, NULL, NULL, flags));
  /**
   * SafeguardChecklistItem:name:
   *
   * See [method@ChecklistItem.get_name].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_NAME,
                                   g_param_spec_string ("name", NULL, NULL, NULL, flags));
  /**
   * SafeguardChecklistItem:section:
   *
   * See [method@ChecklistItem.get_section].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_SECTION,
                                   g_param_spec_string ("section", NULL, NULL, NULL, flags));
  /**
   * SafeguardChecklistItem:state:
   *
   * See [method@ChecklistItem.get_state].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_STATE,
                                   g_param_spec_enum ("state", NULL, NULL,
                                                      SAFEGUARD_TYPE_ITEM_STATE,
                                                      SAFEGUARD_ITEM_STATE_LATER, flags));
  /**
   * SafeguardChecklistItem:who:
   *
   * See [method@ChecklistItem.get_who].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_WHO,
                                   g_param_spec_string ("who", NULL, NULL, NULL, flags));
  /**
   * SafeguardChecklistItem:due:
   *
   * See [method@ChecklistItem.dup_due].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_DUE,
                                   g_param_spec_boxed ("due", NULL, NULL, G_TYPE_DATE, flags));
  /**
   * SafeguardChecklistItem:suggested:
   *
   * See [method@ChecklistItem.is_suggested].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_SUGGESTED,
                                   g_param_spec_boolean ("suggested", NULL, NULL, FALSE, flags));
  /**
   * SafeguardChecklistItem:done:
   *
   * See [method@ChecklistItem.dup_done].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_DONE,
                                   g_param_spec_boxed ("done", NULL, NULL, G_TYPE_DATE, flags));
  /**
   * SafeguardChecklistItem:act:
   *
   * See [method@ChecklistItem.get_act].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_ACT,
                                   g_param_spec_string ("act", NULL, NULL, NULL, flags));
  /**
   * SafeguardChecklistItem:subject:
   *
   * See [method@ChecklistItem.get_subject].
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_SUBJECT,
                                   g_param_spec_string ("subject", NULL, NULL, NULL, flags));
}

static void
safeguard_checklist_item_init (SafeguardChecklistItem *self)
{
  self->parts.state = SAFEGUARD_ITEM_STATE_LATER;
}

static char *
dup_unless_empty (const char *text)
{
  return text != NULL && *text != '\0' ? g_strdup (text) : NULL;
}

SafeguardChecklistItem *
safeguard_checklist_item_new (const SafeguardItemParts *parts)
{
  SafeguardChecklistItem *self = g_object_new (SAFEGUARD_TYPE_CHECKLIST_ITEM, NULL);

  self->parts = *parts;
  self->parts.id = g_strdup (parts->id);
  self->parts.name = g_strdup (parts->name);
  self->parts.section = dup_unless_empty (parts->section);
  self->parts.who = dup_unless_empty (parts->who);
  self->parts.act = g_strdup (parts->act);
  self->parts.subject = dup_unless_empty (parts->subject);
  self->parts.suggested = parts->suggested && parts->due != 0;
  if (parts->suggested && parts->state == SAFEGUARD_ITEM_STATE_OVERDUE)
    self->parts.state = SAFEGUARD_ITEM_STATE_DUE;

  return self;
}

const SafeguardItemParts *
safeguard_checklist_item_peek_parts (SafeguardChecklistItem *self)
{
  return &self->parts;
}

SafeguardItemState
safeguard_item_parts_find_state (const SafeguardItemParts *parts, SafeguardDayNumber today)
{
  if (parts->done != 0)
    return SAFEGUARD_ITEM_STATE_DONE;

  return parts->due != 0 && parts->due < today && !parts->suggested ? SAFEGUARD_ITEM_STATE_OVERDUE
                                                                    : SAFEGUARD_ITEM_STATE_DUE;
}

static SafeguardItemState
find_clock_state (SafeguardClock *clock)
{
  switch (clock->state)
    {
    case SAFEGUARD_CLOCK_STATE_MET:
    case SAFEGUARD_CLOCK_STATE_MET_LATE:
    case SAFEGUARD_CLOCK_STATE_MET_EARLY:
      return SAFEGUARD_ITEM_STATE_DONE;
    case SAFEGUARD_CLOCK_STATE_UNDECIDED:
      return clock->dates.met.day != 0 ? SAFEGUARD_ITEM_STATE_DONE : SAFEGUARD_ITEM_STATE_DUE;
    case SAFEGUARD_CLOCK_STATE_OVERDUE:
      return SAFEGUARD_ITEM_STATE_OVERDUE;
    case SAFEGUARD_CLOCK_STATE_NOT_ASKED:
    case SAFEGUARD_CLOCK_STATE_NOT_STARTED:
      return SAFEGUARD_ITEM_STATE_LATER;
    case SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE:
    case SAFEGUARD_CLOCK_STATE_EXPIRED:
      return SAFEGUARD_ITEM_STATE_NOT_NEEDED;
    default:
      return SAFEGUARD_ITEM_STATE_DUE;
    }
}

void
safeguard_item_parts_use_clock (SafeguardItemParts *parts, SafeguardClock *clock)
{
  parts->state = find_clock_state (clock);
  parts->due = parts->state != SAFEGUARD_ITEM_STATE_NOT_NEEDED ? clock->dates.due.day : 0;
  parts->suggested
      = parts->due != 0 && clock->rule->proposed && !safeguard_clock_binds_by (clock, parts->due);
  parts->done = parts->state == SAFEGUARD_ITEM_STATE_DONE ? clock->dates.met.day : 0;
  if (safeguard_clock_get_holder_name (clock) != NULL)
    parts->who = safeguard_clock_get_holder_name (clock);
}

void
safeguard_checklist_item_write (gpointer item, SafeguardJson *json)
{
  const SafeguardItemParts *parts = &SAFEGUARD_CHECKLIST_ITEM (item)->parts;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", parts->id);
  safeguard_json_add_text (json, "name", parts->name);
  safeguard_json_add_text (json, "section", parts->section);
  safeguard_json_add_nick (json, "state", SAFEGUARD_TYPE_ITEM_STATE, (int)parts->state);
  safeguard_json_add_text (json, "who", parts->who);
  safeguard_json_add_day (json, "due", parts->due);
  safeguard_json_add_boolean (json, "suggested", parts->suggested);
  safeguard_json_add_day (json, "done", parts->done);
  safeguard_json_add_text (json, "act", parts->act);
  safeguard_json_add_text (json, "subject", parts->subject);
  safeguard_json_set_name (json, "fields");
  safeguard_json_begin_object (json);
  if (parts->subject != NULL && parts->subject_field != NULL)
    safeguard_json_add_text (json, parts->subject_field, parts->subject);
  safeguard_json_end_object (json);
  safeguard_json_end_object (json);
}

/**
 * safeguard_checklist_item_get_id: (get-property id)
 * @self: an item
 *
 * Gets the item's id, which is unique in its checklist.
 *
 * Returns: (transfer none): the id
 *
 * Since: 1.3
 */
const char *
safeguard_checklist_item_get_id (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->parts.id;
}

/**
 * safeguard_checklist_item_get_name: (get-property name)
 * @self: an item
 *
 * Gets the name of the step, to show to people.
 *
 * Returns: (transfer none): the name
 *
 * Since: 1.3
 */
const char *
safeguard_checklist_item_get_name (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->parts.name;
}

/**
 * safeguard_checklist_item_get_section: (get-property section)
 * @self: an item
 *
 * Gets the heading that the item is listed under, such as "Rapid review".
 *
 * Returns: (transfer none) (nullable): the heading, or %NULL if there is none
 *
 * Since: 1.3
 */
const char *
safeguard_checklist_item_get_section (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->parts.section;
}

/**
 * safeguard_checklist_item_get_state: (get-property state)
 * @self: an item
 *
 * Gets the state of the step at the time of the evaluation.
 *
 * Returns: the state
 *
 * Since: 1.3
 */
SafeguardItemState
safeguard_checklist_item_get_state (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), SAFEGUARD_ITEM_STATE_LATER);

  return self->parts.state;
}

/**
 * safeguard_checklist_item_get_who: (get-property who)
 * @self: an item
 *
 * Gets who is responsible, to show to people.
 *
 * Returns: (transfer none) (nullable): the name, or %NULL if neither the rules nor the record say
 *
 * Since: 1.3
 */
const char *
safeguard_checklist_item_get_who (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->parts.who;
}

/**
 * safeguard_checklist_item_dup_due:
 * @self: an item
 *
 * Gets the due date. The item keeps it when it is done.
 *
 * Returns: (transfer full) (nullable): the date, or %NULL if there is none or it is not known yet
 *
 * Since: 1.3
 */
GDate *
safeguard_checklist_item_dup_due (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return dup_date (self->parts.due);
}

/**
 * safeguard_checklist_item_is_suggested: (get-property suggested)
 * @self: an item
 *
 * Checks whether the due date is only a suggestion. Such an item is never overdue.
 *
 * Returns: %TRUE if the date is a suggestion
 *
 * Since: 1.3
 */
gboolean
safeguard_checklist_item_is_suggested (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), FALSE);

  return self->parts.suggested;
}

/**
 * safeguard_checklist_item_dup_done:
 * @self: an item
 *
 * Gets the date on which the step was done.
 *
 * Returns: (transfer full) (nullable): the date, or %NULL if no event records the step
 *
 * Since: 1.3
 */
GDate *
safeguard_checklist_item_dup_done (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return dup_date (self->parts.done);
}

/**
 * safeguard_checklist_item_get_act: (get-property act)
 * @self: an item
 *
 * Gets the type of the event that records the step. [method@AreaRecord.describe] gives its form.
 *
 * Returns: (transfer none) (nullable): the type, or %NULL if no single type records it
 *
 * Since: 1.3
 */
const char *
safeguard_checklist_item_get_act (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->parts.act;
}

/**
 * safeguard_checklist_item_get_subject: (get-property subject)
 * @self: an item
 *
 * Gets the agency or action that the item is about.
 *
 * Returns: (transfer none) (nullable): the agency or action, or %NULL if there is none
 *
 * Since: 1.3
 */
const char *
safeguard_checklist_item_get_subject (SafeguardChecklistItem *self)
{
  g_return_val_if_fail (IS_USABLE (self), NULL);

  return self->parts.subject;
}
