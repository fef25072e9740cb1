/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* GIO's build asks for the function; a page looks up no names. */
int res_query (const char *name, int class, int type, unsigned char *answer, int length);

int
res_query (const char *name, int class, int type, unsigned char *answer, int length)
{
  return -1;
}
