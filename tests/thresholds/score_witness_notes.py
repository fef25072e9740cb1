# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints the figures in doc/error-rates.md for notes that mention a member of staff.

The notes are invented and model-labelled. There are no targets, because a reader that accused fewer witnesses lost real
allegations. Some of those are found only through the words about the witness.
"""
import json

from safeguard import Area

WITNESSES = [
    'Class teacher noticed a bruise on her upper arm',
    'TA saw a burn on his hand',
    'Her teacher saw bruises on her back',
    'School nurse treated a cut on his forehead',
    'The childminder found bruising on his ear when he arrived this morning',
    'Teaching assistant noticed that he had a black eye and asked him about it',
    'Staff noticed cuts on her forearm when she rolled up her sleeves',
    'She showed her teacher a bruise on her thigh',
    'Football coach reported bruising on his ribs to the club welfare officer',
    'Teacher is worried about the marks on his neck',
    'The doctor examined the bruises on his back',
    'Member of staff noticed a red mark on his face at drop off',
    'Headteacher was told about a bruise on her arm',
    'Tutor noticed she winced when she picked up her bag',
    'Nursery staff saw a scald on the baby this morning',
    'Teacher noticed a bruise on his cheek. Mum says he fell off his bike.',
    'Support worker photographed the marks on her back for the social worker',
    'The bus driver noticed a mark on her neck and told the office',
    'Her form tutor has seen fresh cuts on her arm twice this term',
    'Teacher heard that he has bruises on his back',
]
ALLEGATIONS = [
    'I saw the coach hit him',
    "He came out of the tutor's room with a mark and says he did it",
    'The teacher left a bruise on her arm',
    'She told me the TA pinched her',
    'The teacher saw him talking and hit him',
    'TA saw the teacher drag him across the hall',
    'Teacher noticed a bruise on his arm and he says the coach did it',
    'Staff noticed marks on his wrists after they restrained him',
    'The childminder burned him with her cigarette',
    'The coach was seen hitting him with a stick',
    'Teacher saw a bruise on her arm. She says the TA caused it.',
    'The teacher said she smacked him because he would not listen',
    'The coach makes him strip for weigh-ins',
    'Mum noticed a bruise on his ear and says the childminder caused it',
    'The teacher saw red and punched him',
    'The coach noticed a bruise on her thigh and rubbed it and kissed her',
    'The TA noticed the mark she had left on his face',
    'Parent complained that the teacher caused bruising to her son',
    'The youth worker has been messaging her on Snapchat at night, her friend told us',
    'The teacher found bruises on him and admitted she had caused them',
]
AREA = Area.open('leeds', now='2026-12-15T10:00')


def read(text):
    """Whether the answer asks about telling the designated officer, and whether it says to refer by today."""
    record = AREA.create('concern', 'r')
    record.add('note', {'at': '2026-12-15', 'text': text})
    result = record.evaluate()
    accuses = any(item.act == 'designated-officer-informed' and str(item.state) in ('due', 'overdue')
                  for item in result.checklist)
    return accuses, json.loads(result.to_json())['summary']['action'] in ('refer-today', 'refer-now', 'emergency')


def main():
    for name, notes in ('Witnesses', WITNESSES), ('Allegations', ALLEGATIONS):
        accused, referred = map(sum, zip(*map(read, notes)))
        print(f'{name}: of {len(notes)} notes, {accused} are read as allegations and {referred} are referred by today')


if __name__ == '__main__':
    main()
