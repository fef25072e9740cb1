/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib-object.h>
#include <string.h>

/* Supplies newer GLib functions for the oldest supported version. The build includes this file in
 * every source, and GLib warns about any other name that is too new. */

/* GLib has had final types since 2.70. The version is checked at run time, because a build for an
 * old GLib also runs with newer ones. */
#define SAFEGUARD_TYPE_FLAG_FINAL                                                                  \
  (glib_check_version (2, 70, 0) == NULL ? (GTypeFlags)(1 << 6) : (GTypeFlags)0)

#undef G_DEFINE_FINAL_TYPE
#define G_DEFINE_FINAL_TYPE(TypeName, type_name, TYPE_PARENT)                                      \
  G_DEFINE_TYPE_EXTENDED (TypeName, type_name, TYPE_PARENT, SAFEGUARD_TYPE_FLAG_FINAL, {})

#undef G_DEFINE_FINAL_TYPE_WITH_CODE
#define G_DEFINE_FINAL_TYPE_WITH_CODE(TypeName, type_name, TYPE_PARENT, ...)                       \
  _G_DEFINE_TYPE_EXTENDED_BEGIN (TypeName, type_name, TYPE_PARENT, SAFEGUARD_TYPE_FLAG_FINAL)      \
  {                                                                                                \
    __VA_ARGS__;                                                                                   \
  }                                                                                                \
  _G_DEFINE_TYPE_EXTENDED_END ()

/* Since 2.74. */
#undef G_DEFINE_ENUM_VALUE
#define G_DEFINE_ENUM_VALUE(value, nick)                                                           \
  {                                                                                                \
    value, #value, nick                                                                            \
  }

#undef G_DEFINE_ENUM_TYPE
#define G_DEFINE_ENUM_TYPE(TypeName, type_name, ...)                                               \
  GType type_name##_get_type (void)                                                                \
  {                                                                                                \
    static gsize registered = 0;                                                                   \
                                                                                                   \
    if (g_once_init_enter (&registered))                                                           \
      {                                                                                            \
        static const GEnumValue values[] = {__VA_ARGS__, {0, NULL, NULL}};                         \
        GType type = g_enum_register_static (g_intern_static_string (#TypeName), values);          \
                                                                                                   \
        g_once_init_leave (&registered, type);                                                     \
      }                                                                                            \
    return registered;                                                                             \
  }

/* Since 2.70. */
G_GNUC_UNUSED static inline void
safeguard_strv_builder_addv (GStrvBuilder *builder, const char **texts)
{
  for (; *texts != NULL; texts++)
    g_strv_builder_add (builder, *texts);
}

#define g_strv_builder_addv safeguard_strv_builder_addv
#define g_strv_builder_add_many(builder, ...)                                                      \
  safeguard_strv_builder_addv (builder, (const char *[]){__VA_ARGS__})
