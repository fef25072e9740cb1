/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-printed-page-private.h"

#include "safeguard-markup-writer-private.h"
#include "safeguard-seal-private.h"

static const char head[]
    = "<!DOCTYPE html>\n<html lang=\"en-GB\">\n<head>\n<meta "
      "charset=\"utf-8\">\n<meta name=\"generator\" content=\"libsafeguard\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
      "<meta http-equiv=\"Content-Security-Policy\" "
      "content=\"default-src 'none'; style-src 'unsafe-inline'\">\n";

static const char style[]
    = "<style>\n"
      "@page{size:A4;margin:15mm}\n"
      "body{font:11pt/1.45 system-ui,sans-serif;max-width:56rem;margin:2rem auto;padding:0 1rem;"
      "color:#111;background:#fff}\n"
      "h1{font-size:1.7em;line-height:1.2;margin:0 0 .2em}h1+p{margin-top:0;color:#444}\n"
      "h2,caption{font-size:1.2em;font-weight:700;text-align:left;margin:1.3em 0 .4em}\n"
      "h1,h2,p,li{overflow-wrap:anywhere}\n"
      "ul{margin:0;padding-left:1.2em}li{margin:.15em 0}\n"
      ".table{overflow-x:auto}table{width:100%;border-collapse:collapse;font-size:.93em}\n"
      "caption{font-size:1.29em}\n"
      "th,td{text-align:left;vertical-align:top;padding:.3em .8em .3em 0;"
      "border-bottom:1px solid #ccc}\n"
      "thead th{border-bottom:2px solid #333;vertical-align:bottom}tbody th{font-weight:500}\n"
      ".number{text-align:right;font-variant-numeric:tabular-nums}td.day{white-space:nowrap}\n"
      "svg{max-width:100%;height:auto}\n"
      "tr,li,figure{break-inside:avoid}h2,h3,caption{break-after:avoid}\n"
      "footer{margin-top:2em;font-size:.85em;color:#444}\n"
      "@media print{body{font-size:9.5pt;max-width:none;margin:0;padding:0}"
      ".table{overflow:visible}}\n"
      "</style>\n";

static const char article_style[] = "<style>\n"
                                    ".notice{border-left:4px solid #b00;padding-left:.6em}\n"
                                    "article+article{break-before:page;margin-top:3rem}\n"
                                    "@media print{article+article{margin-top:0}}\n"
                                    "</style>\n";

GString *
safeguard_printed_page_begin_styled (const char *title, const char *extra_style)
{
  GString *page = g_string_new (head);

  safeguard_markup_add_element (page, "title", title);
  g_string_append (page, style);
  g_string_append (page, extra_style);
  g_string_append (page, "</head>\n<body>\n<main>\n");

  return page;
}

GString *
safeguard_printed_page_begin (const char *title)
{
  GString *page = safeguard_printed_page_begin_styled (title, "");

  safeguard_markup_add_element (page, "h1", title);

  return page;
}

GString *
safeguard_printed_page_begin_articles (const char *title)
{
  return safeguard_printed_page_begin_styled (title, article_style);
}

void
safeguard_printed_page_add_listing (GString *page, const SafeguardListing *listing)
{
  g_string_append (page, "<section class=\"table\" tabindex=\"0\" aria-label=\"");
  safeguard_markup_add_text (page, listing->title);
  g_string_append (page, "\">\n");
  safeguard_listing_append_html (listing, page);
  g_string_append (page, "</section>\n");
}

char *
safeguard_printed_page_end (GString *page, gboolean is_public, const char *footer)
{
  g_string_append (page, "</main>\n");
  if (footer != NULL)
    safeguard_markup_add_element (page, "footer", footer);
  safeguard_seal_append (is_public ? SAFEGUARD_SEAL_PUBLIC_HTML : SAFEGUARD_SEAL_HTML, page);

  gsize size = page->len + 1;

  /* Up to half of the buffer is unused, and a page can be very large. */
  return g_realloc (g_string_free (page, FALSE), size);
}
