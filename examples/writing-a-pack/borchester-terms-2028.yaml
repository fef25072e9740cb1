# yaml-language-server: $schema=../../src/packs/safeguard-pack.schema.json
# SPDX-License-Identifier: LGPL-2.1-or-later
# The terms of reference for Borchester's Executive, as a layer on top of the arrangements.
safeguard-pack: 1
id: borchester-terms-2028
area: borchester-council
title: Terms of reference of the Borchester Executive (2028)
in-force: {from: 2028-01-10}
published: 2028-01-10
builds-on: [borchester]
sources:
  terms: {title: Terms of reference of the Executive, published: 2028, by: Borchester Safeguarding Partnership}

governance:
  quorum:
    executive:
      rows:
        - id: all-three
          when: {present: {all: [local-authority, health, police]}}
          then: quorate
          cite: {document: terms, section: "4"}
        - id: fewer
          when: {not: {present: {all: [local-authority, health, police]}}}
          then: not-quorate
          cite: {document: terms, section: "4"}
      cite: {document: terms, section: "4"}
