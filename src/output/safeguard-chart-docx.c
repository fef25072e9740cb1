/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a chart as DrawingML (ECMA-376, part 1, 21.2). Word rejects the whole file if an element
 * is out of the schema's order, and treats many missing elements as true, so they are all given. */
#include "safeguard-chart-writers-private.h"

#include <math.h>

#include "safeguard-docx-package-private.h"
#include "safeguard-markup-writer-private.h"

/* clang-format off */
#define FILL(colour) "<a:solidFill><a:srgbClr val='" colour "'/></a:solidFill>"
#define OUTLINE(colour) "<a:ln w='9525'>" FILL (colour) "</a:ln>"
#define AXES "<c:axId val='1001'/><c:axId val='1002'/>"
#define TEXT_STYLE TEXT_STYLE_WITH ("")
/* Otherwise LibreOffice breaks a long number across two lines. */
#define NUMBER_STYLE TEXT_STYLE_WITH (" wrap='none'")
#define TEXT_STYLE_WITH(attributes) \
  "<c:txPr><a:bodyPr" attributes "/><a:lstStyle/><a:p><a:pPr><a:defRPr sz='900'>" FILL ("000000") \
  "<a:latin typeface='Arial'/></a:defRPr></a:pPr><a:endParaRPr lang='en-GB'/></a:p></c:txPr>"
/* clang-format on */

/* Adds a value in the unit that a spreadsheet uses: pounds for pence, and 0.5 for 50%. */
static void
add_value (GString *xml, const SafeguardChart *chart, double value)
{
  char digits[G_ASCII_DTOSTR_BUF_SIZE];

  if (chart->format == SAFEGUARD_COLUMN_PENCE || chart->format == SAFEGUARD_COLUMN_PERCENT)
    value /= 100;
  g_string_append (xml, g_ascii_formatd (digits, sizeof digits, "%.15g", value));
}

static gboolean
has_fractions (const SafeguardChart *chart)
{
  double unit = chart->format == SAFEGUARD_COLUMN_PENCE ? 100 : 1;

  for (guint s = 0; s < chart->n_series; s++)
    for (guint i = 0; i < chart->n_categories; i++)
      if (fabs (remainder (chart->series[s].values[i], unit)) > 1e-6)
        return TRUE;

  return FALSE;
}

static const char *
get_format_code (const SafeguardChart *chart, gboolean with_fractions)
{
  if (chart->format == SAFEGUARD_COLUMN_PENCE)
    return with_fractions ? "&quot;£&quot;#,##0.00" : "&quot;£&quot;#,##0";
  if (chart->format == SAFEGUARD_COLUMN_PERCENT)
    return with_fractions ? "0.0%" : "0%";

  return with_fractions ? "#,##0.0" : "#,##0";
}

/* --- series */

static void
add_strings (GString *xml, char *const *strings, guint n)
{
  g_string_append_printf (xml, "<c:strCache><c:ptCount val='%u'/>", n);
  for (guint i = 0; i < n; i++)
    {
      g_string_append_printf (xml, "<c:pt idx='%u'>", i);
      safeguard_markup_add_element (xml, "c:v", strings[i]);
      g_string_append (xml, "</c:pt>");
    }
  g_string_append (xml, "</c:strCache>");
}

static void
add_appearance (GString *xml, const SafeguardChart *chart, guint series)
{
  /* clang-format off */
  g_string_append_printf (xml,
    "<c:spPr>" FILL ("%s") OUTLINE ("1F3864") "</c:spPr><c:invertIfNegative val='0'/>"
    "<c:dLbls><c:numFmt formatCode='%s' sourceLinked='0'/>"
    "<c:spPr><a:noFill/><a:ln><a:noFill/></a:ln></c:spPr>" NUMBER_STYLE "<c:dLblPos val='outEnd'/>"
    "<c:showLegendKey val='0'/><c:showVal val='1'/><c:showCatName val='0'/>"
    "<c:showSerName val='0'/><c:showPercent val='0'/><c:showBubbleSize val='0'/></c:dLbls>",
    safeguard_chart_get_colour (series), get_format_code (chart, has_fractions (chart)));
  /* clang-format on */
}

static void
add_series (GString *xml, const SafeguardChart *chart, guint index)
{
  const SafeguardChartSeries *series = &chart->series[index];
  char column = (char)('B' + index);
  guint n = chart->n_categories;

  g_string_append_printf (xml,
                          "<c:ser><c:idx val='%u'/><c:order val='%u'/>"
                          "<c:tx><c:strRef><c:f>Sheet1!$%c$1</c:f>",
                          index, index, column);
  add_strings (xml, &series->name, 1);
  g_string_append (xml, "</c:strRef></c:tx>");
  add_appearance (xml, chart, index);
  g_string_append_printf (xml, "<c:cat><c:strRef><c:f>Sheet1!$A$2:$A$%u</c:f>", n + 1);
  add_strings (xml, chart->categories, n);
  g_string_append_printf (xml,
                          "</c:strRef></c:cat><c:val><c:numRef><c:f>Sheet1!$%c$2:$%c$%u</c:f>"
                          "<c:numCache><c:formatCode>General</c:formatCode><c:ptCount val='%u'/>",
                          column, column, n + 1, n);
  for (guint i = 0; i < n; i++)
    if (isfinite (series->values[i]))
      {
        g_string_append_printf (xml, "<c:pt idx='%u'><c:v>", i);
        add_value (xml, chart, series->values[i]);
        g_string_append (xml, "</c:v></c:pt>");
      }
  g_string_append (xml, "</c:numCache></c:numRef></c:val></c:ser>");
}

/* --- the plot */

static void
add_plot (GString *xml, const SafeguardChart *chart)
{
  g_string_append (xml, "<c:barChart><c:barDir val='bar'/><c:grouping val='clustered'/>"
                        "<c:varyColors val='0'/>");
  for (guint i = 0; i < chart->n_series; i++)
    add_series (xml, chart, i);
  g_string_append (xml, "<c:gapWidth val='60'/>" AXES "</c:barChart>");
}

/* The axis includes 0, so that differences are not exaggerated. It is hidden, because every
 * value has a label. */
static void
add_axes (GString *xml, const SafeguardChart *chart)
{
  double low, high;

  safeguard_chart_get_range (chart, &low, &high);

  /* clang-format off */
  g_string_append (xml,
    "<c:catAx><c:axId val='1001'/><c:scaling><c:orientation val='maxMin'/></c:scaling><c:delete val='0'/>"
    "<c:axPos val='l'/><c:numFmt formatCode='General' sourceLinked='0'/><c:majorTickMark val='none'/>"
    "<c:minorTickMark val='none'/><c:tickLblPos val='low'/><c:spPr>" OUTLINE ("595959") "</c:spPr>" TEXT_STYLE
    "<c:crossAx val='1002'/><c:crosses val='autoZero'/><c:auto val='0'/><c:lblAlgn val='ctr'/>"
    "<c:lblOffset val='100'/><c:tickLblSkip val='1'/><c:noMultiLvlLbl val='1'/></c:catAx>");
  g_string_append_printf (xml,
    "<c:valAx><c:axId val='1002'/><c:scaling><c:orientation val='minMax'/>%s</c:scaling><c:delete val='1'/>"
    "<c:axPos val='t'/><c:numFmt formatCode='%s' sourceLinked='0'/><c:majorTickMark val='none'/>"
    "<c:minorTickMark val='none'/><c:tickLblPos val='nextTo'/><c:spPr><a:ln><a:noFill/></a:ln></c:spPr>" TEXT_STYLE
    "<c:crossAx val='1001'/><c:crosses val='autoZero'/><c:crossBetween val='between'/></c:valAx>",
    low >= 0 ? "<c:min val='0'/>" : high <= 0 ? "<c:max val='0'/>" : "", get_format_code (chart, FALSE));
  /* clang-format on */
}

char *
safeguard_chart_to_drawingml (const SafeguardChart *self)
{
  /* clang-format off */
  GString *xml = g_string_new (SAFEGUARD_DOCX_DECLARATION
    "<c:chartSpace xmlns:c='" SAFEGUARD_DOCX_DRAWING "chart' xmlns:a='" SAFEGUARD_DOCX_DRAWING "main'"
    " xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'>"
    "<c:date1904 val='0'/><c:lang val='en-GB'/><c:roundedCorners val='0'/>"
    "<c:chart><c:title><c:tx><c:rich><a:bodyPr/><a:lstStyle/><a:p><a:r>"
    "<a:rPr lang='en-GB' sz='1100' b='1'>" FILL ("1F3864") "<a:latin typeface='Arial'/></a:rPr>");

  safeguard_markup_add_element (xml, "a:t", self->title);
  g_string_append (xml,
    "</a:r></a:p></c:rich></c:tx><c:overlay val='0'/></c:title><c:autoTitleDeleted val='0'/><c:plotArea><c:layout/>");
  add_plot (xml, self);
  add_axes (xml, self);
  g_string_append (xml, "<c:spPr><a:noFill/></c:spPr></c:plotArea>");
  if (self->n_series > 1)
    g_string_append (xml, "<c:legend><c:legendPos val='b'/><c:overlay val='0'/>" TEXT_STYLE "</c:legend>");
  g_string_append (xml,
    "<c:plotVisOnly val='1'/><c:dispBlanksAs val='gap'/></c:chart>"
    "<c:spPr>" FILL ("FFFFFF") OUTLINE ("BFBFBF") "</c:spPr>"
    "<c:externalData r:id='data'><c:autoUpdate val='0'/></c:externalData></c:chartSpace>");
  /* clang-format on */

  return g_string_free (xml, FALSE);
}

/* --- the data */

static void
add_text_cell (GString *xml, guint column, guint row, const char *text)
{
  g_string_append_printf (xml, "<c r='%c%u' t='inlineStr'><is>", (int)('A' + column), row);
  safeguard_markup_add_element (xml, "t", text);
  g_string_append (xml, "</is></c>");
}

char *
safeguard_chart_to_worksheet (const SafeguardChart *self)
{
  GString *xml = g_string_new (SAFEGUARD_DOCX_DECLARATION
                               "<worksheet xmlns='" SAFEGUARD_DOCX_SPREADSHEET "'><sheetData>"
                               "<row r='1'>");

  for (guint s = 0; s < self->n_series; s++)
    add_text_cell (xml, s + 1, 1, self->series[s].name);
  for (guint i = 0; i < self->n_categories; i++)
    {
      g_string_append_printf (xml, "</row><row r='%u'>", i + 2);
      add_text_cell (xml, 0, i + 2, self->categories[i]);
      for (guint s = 0; s < self->n_series; s++)
        if (isfinite (self->series[s].values[i]))
          {
            g_string_append_printf (xml, "<c r='%c%u'><v>", (int)('B' + s), i + 2);
            add_value (xml, self, self->series[s].values[i]);
            g_string_append (xml, "</v></c>");
          }
    }
  g_string_append (xml, "</row></sheetData></worksheet>");

  return g_string_free (xml, FALSE);
}
