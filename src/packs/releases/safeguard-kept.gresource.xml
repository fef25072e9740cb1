<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!-- Written by ./run keep-packs. -->
<gresources>
  <gresource prefix="/org/safeguard/releases">
    <file alias="2026.12.26">2026.12.26.zip</file>
    <file alias="2026.12.27">2026.12.27.zip</file>
    <file alias="2026.12.30">2026.12.30.zip</file>
    <file alias="2026.12.31">2026.12.31.zip</file>
    <file alias="2027.01.01">2027.01.01.zip</file>
    <file alias="2027.01.02">2027.01.02.zip</file>
    <file alias="2027.01.03">2027.01.03.zip</file>
    <file alias="2027.01.04">2027.01.04.zip</file>
    <file alias="2027.01.05">2027.01.05.zip</file>
    <file alias="2027.01.06">2027.01.06.zip</file>
    <file alias="2027.01.07">2027.01.07.zip</file>
    <file alias="2027.01.08">2027.01.08.zip</file>
    <file alias="2027.01.09">2027.01.09.zip</file>
    <file alias="2027.01.10">2027.01.10.zip</file>
    <file alias="2027.01.11">2027.01.11.zip</file>
  </gresource>
</gresources>
