/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-audit-scheme-private.h"

#include <string.h>

#include "safeguard-list-private.h"
#include "safeguard-name-key-private.h"

const char *const safeguard_audit_duties[] = {"section-11", "section-175", NULL};
const char *const safeguard_audit_titles[] = {"Section 11 audit", "Section 175 audit", NULL};

gboolean
safeguard_audit_error (
    GError **error, SafeguardError code, const char *field, const char *message, const char *remedy)
{
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (code, &(SafeguardPlace){.path = field}, message, remedy);

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

GPtrArray *
safeguard_audit_list_texts (SafeguardEvent *event, const char *name)
{
  const SafeguardNode *node = safeguard_event_peek_field (event, name);
  GPtrArray *texts = g_ptr_array_new ();

  if (node != NULL && node->kind == SAFEGUARD_NODE_SCALAR)
    g_ptr_array_add (texts, (char *)node->text);
  else if (node != NULL)
    SAFEGUARD_NODE_FOREACH (item, node)
      if (item->kind == SAFEGUARD_NODE_SCALAR)
        g_ptr_array_add (texts, (char *)item->text);

  return texts;
}

/* --- names */

/* "St. Mary's School" as "st-marys-school". (transfer full) */
static char *
make_id (const char *name)
{
  g_autofree char *composed
      = g_str_is_ascii (name) ? NULL : g_utf8_normalize (name, -1, G_NORMALIZE_NFKC);
  GString *id = g_string_new (NULL);
  gboolean is_new_word = FALSE;

  for (const char *p = composed != NULL ? composed : name; *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar letter = g_utf8_get_char (p);

      if (!g_unichar_isalnum (letter))
        {
          is_new_word |= letter != '\'' && letter != 0x2019;
          continue;
        }
      if (is_new_word && id->len > 0)
        g_string_append_c (id, '-');
      g_string_append_unichar (id, g_unichar_tolower (letter));
      is_new_word = FALSE;
    }

  return g_string_free (id, FALSE);
}

static char *
make_key (const char *name)
{
  g_autofree char *id = make_id (name);

  return g_strdup (g_str_has_prefix (id, "the-") ? id + strlen ("the-") : id);
}

static SafeguardOrganisation *
resolve (const SafeguardAuditScheme *self, const char *name)
{
  return safeguard_organisation_resolve (self->governance != NULL ? self->governance->actors : NULL,
                                         name);
}

/* An actor's other names keep their own keys, because each can be asked for a return. */
char *
safeguard_audit_scheme_make_key (const SafeguardAuditScheme *self, const char *name)
{
  g_autoptr (SafeguardOrganisation) who = resolve (self, name);
  gboolean is_actor = who->is_listed
                      && safeguard_name_matches (
                          name, safeguard_actors_name (self->governance->actors, who->role),
                          SAFEGUARD_NAME_OF_AGENCY);

  return make_key (is_actor ? who->role : name);
}

void
safeguard_audit_scheme_add_asked (const SafeguardAuditScheme *self,
                                  SafeguardRoster *asked,
                                  const char *name,
                                  const char *key)
{
  g_autoptr (SafeguardOrganisation) who = resolve (self, name);

  safeguard_roster_add (asked, who, key);
}

char *
safeguard_audit_scheme_find_key (const SafeguardAuditScheme *self,
                                 GHashTable *agencies,
                                 const SafeguardRoster *asked,
                                 const char *name)
{
  g_autofree char *key = safeguard_audit_scheme_make_key (self, name);

  if (g_hash_table_contains (agencies, key))
    return g_steal_pointer (&key);

  g_autoptr (SafeguardOrganisation) who = resolve (self, name);
  const char *found = safeguard_roster_find (asked, who, SAFEGUARD_MATCH_RETURN);

  return g_strdup (found != NULL ? found : key);
}

const char *
safeguard_audit_scheme_name_agency (const SafeguardAuditScheme *self, const char *name)
{
  const SafeguardActors *actors = self->governance != NULL ? self->governance->actors : NULL;

  /* An actor's other ids can be separate agencies, each with its own return. */
  return actors != NULL && g_strcmp0 (safeguard_actors_find (actors, name, NULL), name) == 0
             ? safeguard_actors_name (actors, name)
             : name;
}

/* --- standards */

gboolean
safeguard_audit_field_is_standard (const char *name)
{
  static const char *const others[]
      = {"id",     "type",   "at",         "by",       "recorded",          "recorded-by",
         "agency", "reason", "agree-rest", "corrects", "correction-reason", NULL};

  return !g_strv_contains (others, name) && !g_str_has_prefix (name, "x-");
}

/* Takes @provision. Returns FALSE if another standard has its id. */
static gboolean
add_standard (SafeguardAuditScheme *self, SafeguardProvision *provision)
{
  SafeguardAuditStandard standard
      = {g_strconcat (safeguard_audit_field_is_standard (provision->id) ? "" : "standard-",
                      provision->id, NULL),
         provision};

  g_array_append_val (self->standards, standard);

  return g_hash_table_insert (self->positions, standard.field,
                              GUINT_TO_POINTER (self->standards->len));
}

/* @text is a name, or "id: name". */
static SafeguardProvision *
make_own_standard (const char *text)
{
  SafeguardProvision *provision = g_object_new (SAFEGUARD_TYPE_PROVISION, NULL);
  gsize length = strspn (text, "abcdefghijklmnopqrstuvwxyz0123456789-");
  gboolean has_id = length > 0 && g_str_has_prefix (text + length, ": ");
  g_autofree char *id = has_id ? g_strndup (text, length) : g_strdup (text);

  provision->section = "expectations";
  provision->id = make_id (id);
  provision->name = g_strstrip (g_strdup (has_id ? text + length + strlen (": ") : text));
  provision->citations = safeguard_list_new_empty (SAFEGUARD_TYPE_CITATION);

  return provision;
}

static gboolean
read_own_standards (SafeguardAuditScheme *self, const GPtrArray *texts, GError **error)
{
  if (texts->len > SAFEGUARD_AUDIT_MAX_STANDARDS)
    return safeguard_audit_error (
        error, SAFEGUARD_ERROR_TOO_LARGE, "standards",
        "an audit can have at most " G_STRINGIFY (SAFEGUARD_AUDIT_MAX_STANDARDS) " standards",
        "Grade the main standards, rather than each question.");
  for (guint i = 0; i < texts->len; i++)
    {
      SafeguardProvision *provision = make_own_standard (texts->pdata[i]);

      if (!add_standard (self, provision) || *provision->id == '\0' || *provision->name == '\0')
        return safeguard_audit_error (error, SAFEGUARD_ERROR_WRONG_VALUE, "standards",
                                      "a standard is listed twice, or has no name",
                                      "Give each standard a different name.");
    }

  return TRUE;
}

static void
use_policy_standards (SafeguardAuditScheme *self)
{
  g_autoptr (GPtrArray) all
      = safeguard_provisions_list (self->governance->assurance, "expectations");

  for (guint i = 0; i < all->len; i++)
    {
      SafeguardProvision *provision = all->pdata[i];

      if (g_strcmp0 (safeguard_provision_get_value (provision, "set"), self->under) != 0)
        continue;
      add_standard (self, g_object_ref (provision));
      if (self->citations == NULL)
        self->citations = provision->citations;
    }
}

const SafeguardAuditStandard *
safeguard_audit_scheme_find_standard (const SafeguardAuditScheme *self, const char *field)
{
  guint position
      = field != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (self->positions, field)) : 0;

  return position > 0 ? safeguard_audit_scheme_get_standard (self, position - 1) : NULL;
}

/* --- grades */

static void
add_grade (SafeguardAuditScheme *self, const char *id, const char *name, gboolean meets)
{
  SafeguardAuditGrade grade = {g_strdup (id), g_strdup (name), meets};

  g_array_append_val (self->grades, grade);
}

static gboolean
read_own_grades (SafeguardAuditScheme *self, const GPtrArray *names, GError **error)
{
  const char *lowest = safeguard_event_peek_particular (self->opened, "lowest-met");
  g_autofree char *lowest_key = lowest != NULL ? g_strstrip (g_utf8_casefold (lowest, -1)) : NULL;
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  if (names->len > SAFEGUARD_AUDIT_MAX_GRADES)
    return safeguard_audit_error (
        error, SAFEGUARD_ERROR_TOO_LARGE, "grades",
        "an audit can have at most " G_STRINGIFY (SAFEGUARD_AUDIT_MAX_GRADES) " grades",
        "List each grade once, with the best first.");
  if (names->len < 2)
    return safeguard_audit_error (error, SAFEGUARD_ERROR_WRONG_VALUE, "grades",
                                  "an audit needs at least 2 grades",
                                  "Give the grades as a list, with the best first.");
  if (lowest == NULL)
    return safeguard_audit_error (error, SAFEGUARD_ERROR_MISSING_KEY, "lowest-met",
                                  "the field is required if you give your own grades",
                                  "Give the lowest grade that meets a standard.");
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *name = g_strstrip (g_strdup (names->pdata[i]));

      add_grade (self, name, name, !g_hash_table_contains (seen, lowest_key));
      if (!g_hash_table_add (seen, g_utf8_casefold (name, -1)))
        return safeguard_audit_error (error, SAFEGUARD_ERROR_WRONG_VALUE, "grades",
                                      "a grade is listed twice",
                                      "List each grade once, with the best first.");
    }
  if (!g_hash_table_contains (seen, lowest_key))
    return safeguard_audit_error (error, SAFEGUARD_ERROR_WRONG_VALUE, "lowest-met",
                                  "the value is not one of the grades in 'grades'",
                                  "Give the lowest of your grades that meets a standard.");

  /* This is what a list that starts with the worst grade looks like. */
  return !safeguard_audit_scheme_get_grade (self, names->len - 1)->meets
         || safeguard_audit_error (error, SAFEGUARD_ERROR_WRONG_VALUE, "lowest-met",
                                   "this is the last grade, so every grade would meet a standard",
                                   "List the grades with the best first.");
}

static void
use_policy_grades (SafeguardAuditScheme *self)
{
  g_autoptr (GPtrArray) all = safeguard_provisions_list (self->governance->assurance, "grades");

  /* An overlay's grades come after those of the pack, even if they are better. */
  for (int meets = TRUE; meets >= FALSE; meets--)
    for (guint i = 0; i < all->len; i++)
      {
        const SafeguardProvision *grade = all->pdata[i];

        if (grade->meets == meets)
          add_grade (self, grade->id, grade->name, meets);
        if (self->grade_citations == NULL)
          self->grade_citations = grade->citations;
      }
}

const SafeguardAuditGrade *
safeguard_audit_scheme_find_grade (const SafeguardAuditScheme *self, const char *id)
{
  for (guint i = 0; id != NULL && i < self->grades->len; i++)
    if (g_str_equal (safeguard_audit_scheme_get_grade (self, i)->id, id))
      return safeguard_audit_scheme_get_grade (self, i);

  return NULL;
}

/* --- who oversees it */

static char *
name_overseer (const SafeguardAssuranceRules *rules, const char *body, GListModel *citations)
{
  SafeguardBasis basis = safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_LOCAL);

  return g_strconcat (safeguard_assurance_rules_body_name (rules, body),
                      basis == SAFEGUARD_BASIS_MODEL ? ", as a suggestion" : "", NULL);
}

static char *
find_overseer (const SafeguardAssuranceRules *rules, const char *under)
{
  SafeguardProvision *audit = safeguard_provisions_find (rules, "audits", under, NULL);
  g_autofree char *matter = g_strconcat (under, "-audit", NULL);
  const char *const matters[] = {matter, "audit"};

  if (audit != NULL && safeguard_provision_get_value (audit, "by") != NULL)
    return name_overseer (rules, safeguard_provision_get_value (audit, "by"), audit->citations);
  for (guint i = 0; i < G_N_ELEMENTS (matters); i++)
    for (guint j = 0; j < rules->rights->len; j++)
      {
        const SafeguardRight *right = rules->rights->pdata[j];

        if (!right->forbidden && right->bodies[0] != NULL && g_strcmp0 (right->act, "oversee") == 0
            && g_strcmp0 (right->matter, matters[i]) == 0)
          return name_overseer (rules, right->bodies[0], right->citations);
      }

  return NULL;
}

/* --- the scheme */

static void
clear_standard (gpointer data)
{
  SafeguardAuditStandard *standard = data;

  g_free (standard->field);
  g_object_unref (standard->provision);
}

static void
clear_grade (gpointer data)
{
  SafeguardAuditGrade *grade = data;

  g_free (grade->id);
  g_free (grade->name);
}

static gboolean
read_duty (SafeguardAuditScheme *self, GError **error)
{
  const char *under = safeguard_event_peek_particular (self->opened, "under");

  for (guint i = 0; safeguard_audit_duties[i] != NULL; i++)
    if (g_strcmp0 (under, safeguard_audit_duties[i]) == 0)
      {
        self->under = safeguard_audit_duties[i];
        self->title = safeguard_audit_titles[i];
        return TRUE;
      }

  return safeguard_audit_error (error, SAFEGUARD_ERROR_WRONG_VALUE, "under",
                                "the value must be section-11 or section-175",
                                "Correct the event.");
}

SafeguardAuditScheme *
safeguard_audit_scheme_new (SafeguardGovernance *governance, SafeguardEvent *opened, GError **error)
{
  g_autoptr (SafeguardAuditScheme) self = g_new0 (SafeguardAuditScheme, 1);
  g_autoptr (GPtrArray) standards = safeguard_audit_list_texts (opened, "standards");
  g_autoptr (GPtrArray) grades = safeguard_audit_list_texts (opened, "grades");
  gboolean has_own_grades
      = grades->len > 0 || safeguard_event_peek_particular (opened, "lowest-met") != NULL;

  g_set_object (&self->governance, governance);
  self->opened = g_object_ref (opened);
  self->standards = g_array_new (FALSE, FALSE, sizeof (SafeguardAuditStandard));
  self->grades = g_array_new (FALSE, FALSE, sizeof (SafeguardAuditGrade));
  self->positions = g_hash_table_new (g_str_hash, g_str_equal);
  g_array_set_clear_func (self->standards, clear_standard);
  g_array_set_clear_func (self->grades, clear_grade);
  if (!read_duty (self, error) || !read_own_standards (self, standards, error)
      || (has_own_grades && !read_own_grades (self, grades, error)))
    return NULL;
  if (governance == NULL)
    return g_steal_pointer (&self);
  if (standards->len == 0)
    use_policy_standards (self);
  if (!has_own_grades)
    use_policy_grades (self);
  self->overseer = find_overseer (governance->assurance, self->under);

  return g_steal_pointer (&self);
}

void
safeguard_audit_scheme_free (SafeguardAuditScheme *self)
{
  g_hash_table_unref (self->positions);
  g_array_unref (self->grades);
  g_array_unref (self->standards);
  g_free (self->overseer);
  g_object_unref (self->opened);
  g_clear_object (&self->governance);
  g_free (self);
}
