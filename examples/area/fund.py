# SPDX-License-Identifier: LGPL-2.1-or-later
"""A fund: print this financial year's income, expenditure and balance."""
from safeguard import Area

fund = Area.open("leeds", packs=["ours.yaml"]).create("fund")
for partner, pounds in [("local-authority", 120000), ("health", 60000), ("police", 20000)]:
    fund.add("received", from_=partner, pounds=pounds)
fund.add("spent", heading="partnership-work", pounds=45000)
statement = fund.evaluate().fund
assert statement  # only a fund has this part
for line in statement.income + statement.expenditure:
    print(f"{line.name:40}{line.pence / 100:12,.2f}")
if statement.has_balance():
    print(f"{'Balance':40}{statement.balance / 100:12,.2f}")
