# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the tables by which the library reads people's words, from the lists in FOLDER.

Usage: lexicon.py FOLDER SOURCE [NOTES ...]

With NOTES, the files of learn/notes/, all their words are signs, so that points can be learned for them.

classes.txt    NAME kind: word, word ...   kind n adds plurals, v the endings of verbs, w none; @NAME is another class
frames.txt     fact: pattern               elements that follow each other, small words between them:
    word       that word                   ~word    any form of that verb or noun
    CLASS      one of a class              a|B      one of these
    element?   may be missing              ..       up to five words between, within the sentence
    &          both sides near each other in one sentence, in any order; && anywhere in the text
    & !element the frame does not count if the element is in the sentence; && ! if it is anywhere in the text
    =          first: nothing else is in the text but small words and persons; for a sign of harm,
               nothing else in that item of a list
    fact!      no denial or doubt weakens it, and no date but LONG-AGO in the same clause
    ?fact      the words date or doubt the fact by themselves
    -fact      the words deny the fact by themselves
    ??fact     the words explain the fact away: its mentions are doubted (for danger, only earlier ones)
    fact fact  one pattern for several facts; the markers apply to all of them
phrases.txt    fact: phrase, phrase ...    in any order, with any ending, and hardly anything beside them
    ?fact and -fact mean the same as in frames.txt
codes.txt      codes of records and short words; it says itself how it is read
points.txt     sign, then its points in each of COLUMNS; zeros at the end are left out. See learn/README.md
topics.txt     topic: word word ...        signs for open cases; "topic>" also affects the rest of its sentence
people.txt     kind: word word ...         words that say who someone is
spelling.txt   typed = meant
not-slips.txt  words that are not mended
facts.txt      the meanings; its heading describes the columns

A class or a frame whose line starts with "+ " is used in reading but not in training, so adding one changes no points.
"""
from __future__ import annotations

import array
import itertools
import pathlib
import re
import sys
import unicodedata
from collections.abc import Iterable, Iterator

VOWELS = 'aeiou'
# What the reader asks for by name, in the order of its enumeration.
KNOWN = ('SKIP', 'ALONE', 'DENIAL', 'NO-DENIAL', 'PAST', 'DOUBT', 'RETRACTED', 'NOW', 'AGAIN', 'RECENT', 'TALE',
         'LONG-AGO', 'NO-CHILDREN', 'THEN', 'NUMBER', 'EARLIER', 'ONGOING',
         'FOR-AMBULANCE', 'FOR-POLICE', 'FOR-FIRE', 'STAFF', 'SOMEONE-ELSE', 'TELLS', 'PASSES-ON', 'HURTS')
# In the order of SafeguardPersonWord.
PERSON_WORDS = ('name', 'name-or-word', 'title', 'identity', 'identity-or-word', 'country', 'trait', 'sex', 'person',
                'age-word', 'age', 'filler')
SAID = ('present', 'denied', 'past', 'doubted', 'doubtful', 'told')
# In the order of SafeguardColumn.
COLUMNS = ('help', 'harm', 'grave', 'danger', 'explains', 'family', 'ambulance', 'police', 'fire',
           'new-harm', 'new-danger')
NO_POINTS = (0,) * len(COLUMNS)
# "^+hit" is the stem "hit" at the start of a text, and "!+hit" is "hit" after a denial. See SAFEGUARD_PAIR_FIRST.
# "-ed+kick" is "kicked", and "<+@hit" is a word of the topic "hit" after words about the past.
MARKERS = {'<': 0xfffa, '-ed': 0xfffb, '-ing': 0xfffc, '-s': 0xfffd, '^': 0xfffe, '!': 0xffff}
SHORT_FORMS_OF_NOT = ('isnt', 'arent', 'wasnt', 'werent')
MOST_ELEMENTS = 12  # as SAFEGUARD_MOST_ELEMENTS
N_RANKS = 28  # the letters, and the bytes before and after them
MAX_LETTERS = 40  # as in safeguard-words-text.c
SHORT = ((r"'ll", ' will'), (r"'re", ' are'), (r"'ve", ' have'), (r"'m ", ' am '), (r"'d ", ' had '))
# A number behind one of these is a name: section 20 is not section 46.
NUMBERED = ('section', 'sec', 'level', 'tier', 'type', 'schedule', 'sched', 'ring', 'silent')
# Between these ages the law differs.
AGES = ((6, 12), (13, 15), (16, 17), (18, 18))
ENDINGS = (('ies', 'y'), ('ied', 'y'), ('ing', ''), ('ed', ''), ('es', ''), ('s', ''), ('ly', ''))


def plain(text: str) -> str:
    text = unicodedata.normalize('NFKD', text.lower()).replace('’', "'").replace('&', ' and ')
    for typed, meant in SHORT:
        text = text.replace(typed, meant)
    return re.sub("[\u0300-\u036f'’‘`´]", '', text)


def forms_of(word: str, kind: str) -> set[str]:
    """Forms that do not exist do no harm: nobody types them."""
    forms = {word}
    if kind == 'w' or len(word) < 2:
        return forms
    soft = word.endswith('y') and word[-2] not in VOWELS
    forms.add(word + ('es' if re.search('(s|x|z|ch|sh)$', word) else 's'))
    if soft:
        forms.add(word[:-1] + 'ies')
    if kind != 'v':
        return forms
    if word.endswith('e'):
        forms |= {word + 'd', word[:-1] + 'ing'} | ({word + 'ing'} if word.endswith('ee') else set())
    elif soft:
        forms |= {word[:-1] + 'ied', word + 'ing'}
    else:
        forms |= {word + ending for ending in ('ed', 'ing', 'in')}
        if re.search('[^aeiou][aeiou][^aeiouwxy]$', word):
            forms |= {word + word[-1] + ending for ending in ('ed', 'ing', 'in')}
    return forms


def stem(word: str) -> str:
    """A rough key, the same for "hit" and "hitting"; safeguard-words-text.c has the same for what is typed."""
    if word.isdigit():
        return 'number-small' if int(word[:6]) < 6 else 'number-child' if int(word[:6]) < 19 else 'number-large'
    for ending, instead in ENDINGS:
        if word.endswith(ending) and len(word) - len(ending) >= 3 and not word.endswith('ss'):
            word = word[:-len(ending)] + instead
            break
    if len(word) > 3 and word[-1] == word[-2] and word[-1] not in 'lse':
        word = word[:-1]
    return word[:-1] if len(word) > 3 and word.endswith('e') else word


def numbers_for(words: list[str]) -> tuple[int, int]:
    """The least and the most that may stand for the number in a phrase; (0, 0): any with the same stem."""
    for before, word in zip(['', *words], words):
        if word.isdigit():
            number = int(word)
            if before in NUMBERED:
                return number, number
            return next(((least, most) for least, most in AGES if least <= number <= most), (0, 0))
    return 0, 0


def flags_of(fact: str) -> int:
    """The SAFEGUARD_FRAME flags that the markers around a fact stand for."""
    return (fact.endswith('!') | fact.startswith(('?', '-')) << 1 | fact.startswith('-') << 3
            | fact.startswith('??') << 4)


def read_points(lines: Iterable[str]) -> dict[str, tuple[int, ...]]:
    return {sign: (*map(int, points), *NO_POINTS[len(points):]) for sign, *points in map(str.split, lines)}


class Codes:
    """codes.txt: lists of codes by name, the codes of each fact, and short words with two meanings."""

    def __init__(self, lines: list[str]) -> None:
        self.lists: dict[str, tuple[str, list[str]]] = {}
        self.of_facts: list[tuple[str, str, list[str]]] = []
        self.either: dict[str, str] = {}
        for line in lines:
            head, _, rest = (part.strip() for part in line.partition(':'))
            if head.startswith('list '):
                name, kind = head.split()[1:]
                self.lists[name] = kind, [word.strip() for word in rest.split(',')]
            elif head.startswith('either '):
                self.either[head.split()[1]] = rest
            else:
                for name, *codes in map(str.split, rest.split(',')):
                    self.of_facts.append((head, name, codes))


class Lists:
    """All that the lists say, with a number for each word and label."""

    def __init__(self, folder: pathlib.Path, is_for_training: bool = False) -> None:
        self.folder, self.is_for_training = folder, is_for_training
        self.spelling = dict(re.split(r'\s*=\s*', line, maxsplit=1) for line in self.lines('spelling.txt'))
        self.labels: dict[str, int] = {name: number for number, name in enumerate(KNOWN)}
        self.members: dict[tuple[str, ...], set[int]] = {}
        self.vocabulary: set[str] = set()
        self.facts = [line.split(None, 4) for line in self.lines('facts.txt')]
        self.fact = {fact[0]: number for number, fact in enumerate(self.facts)} | {'ordinary': len(self.facts)}
        self.classes = {'NUMBER'}
        self.codes = Codes(list(self.lines('codes.txt')))
        self.read_classes()
        self.n_classes = len(self.labels)
        self.elements: list[tuple[list[int], int]] = []
        self.parts: list[tuple[int, int]] = []
        self.frames: list[tuple[int, int, int, int]] = []
        for line in itertools.chain(self.lines('frames.txt'), self.lines('incidents.txt'), self.frames_of_codes()):
            facts, pattern = line.split(':', 1)
            for fact in facts.strip('?-! ').split():
                self.read_frame(fact, flags_of(facts.strip()), pattern.strip())
        self.add_short_forms()
        skip, now = self.labels['SKIP'], self.labels['NOW']
        small = {words[0] for words, labels in self.members.items()
                 if len(words) == 1 and skip in labels and now not in labels}
        self.phrases: list[tuple[int, int, tuple[int, int], list[str]]] = []
        for line in self.lines('phrases.txt'):
            fact, _, phrases = line.partition(':')
            for phrase in filter(None, (part.strip() for part in phrases.split(','))):
                words = self.meant(phrase)
                self.vocabulary.update(words)
                telling = {stem(word) for word in words if word not in small}
                # "being attacked" says more than "attacked".
                stems = sorted(telling if len(telling) > 1 else {stem(word) for word in words})
                if stems:
                    self.phrases.append((self.fact[fact.strip('?-! ')], flags_of(fact), numbers_for(words), stems))
        self.points = read_points(self.lines('points.txt'))
        self.topics = self.read_topics()
        self.people = {word: kind.rstrip(':') for kind, *words in map(str.split, self.lines('people.txt'))
                       for word in words}

    def read_topics(self) -> dict[str, str]:
        """Returns the topic of each stem. A topic is a stem too, with a name that nobody can type."""
        topics: dict[str, str] = {}
        for line in self.lines('topics.txt'):
            name, _, words = line.partition(':')
            for word in words.split():
                if topics.setdefault(stem(word), f'@{name}') != f'@{name}':
                    raise SystemExit(f'topics.txt: "{word}" has the same stem as a word in another topic')
        return topics

    def take_signs_of(self, notes: Iterable[pathlib.Path]) -> None:
        text = ' '.join(path.read_text(encoding='utf-8') for path in notes)
        typed = set(re.findall('[a-z0-9£]+', re.sub(r'(?<=\w)\.(?=\w)', '', plain(text))))
        meant = {word for one in typed for word in self.spelling.get(one, one).split()}
        # A word that always has a capital letter is a name.
        common = {*re.findall('[a-z0-9£]+', plain(re.sub(r"\b[A-Z][a-z'’]+", '', text)))}
        meant -= {word for word in typed - common if word.isalpha()}
        self.points = {stem(word): NO_POINTS for word in self.vocabulary | meant}

    def stems(self) -> list[str]:
        in_points = {word for sign in self.points if ':' not in sign for word in sign.split('+')}.difference(MARKERS)
        in_topics = {*self.topics, *self.topics.values()}
        return sorted({part for *_, parts in self.phrases for part in parts} | in_points | in_topics, key=str.encode)

    def signs(self) -> tuple[list[str], ...]:
        """The names of the signs, kind after kind as in SafeguardSignKind."""
        classes = sorted(self.labels, key=self.labels.__getitem__)[:self.n_classes]
        return (self.stems(), [f'class:{name}' for name in classes], [f'denied:{name}' for name in classes],
                [f'fact:{fact}' for fact in self.fact], [f'how:{how}' for how in SAID],
                [f'length:{n}' for n in range(5)], [f'sentences:{n}' for n in range(1, 6)], ['text:any'],
                [name for _, _, name in self.pairs()])

    def pairs(self) -> list[tuple[int, int, str]]:
        """The two halves of each pair's key and its name, sorted."""
        number = {text: place for place, text in enumerate(self.stems())}
        return sorted((MARKERS.get(one) or number[one] + 1, number[other], f'{one}+{other}')
                      for one, plus, other in (sign.partition('+') for sign in self.points) if plus)

    def lines(self, name: str) -> Iterator[str]:
        for line in (self.folder / name).read_text(encoding='utf-8').splitlines():
            line = line.split('#')[0].strip()
            if line.startswith('+ '):
                line = '' if self.is_for_training else line[2:]
            if line:
                yield line

    def meant(self, phrase: str) -> list[str]:
        return [word for typed in plain(phrase).replace('-', ' ').split()
                for word in self.spelling.get(typed, typed).split()]

    def add_member(self, label: str, phrase: str, kind: str) -> None:
        """Endings go to the first word of a verb phrase and to the last of a noun phrase."""
        words = self.meant(phrase)
        if not words:
            return
        number = self.labels.setdefault(label, len(self.labels))
        place = 0 if kind == 'v' else len(words) - 1
        for form in forms_of(words[place], kind):
            all_words = (*words[:place], form, *words[place + 1:])
            self.members.setdefault(all_words, set()).add(number)
            self.vocabulary.update(all_words)

    def add_short_forms(self) -> None:
        """What is said with "not" is said with "isnt" too."""
        for words, labels in list(self.members.items()):
            for short in SHORT_FORMS_OF_NOT if 'not' in words else ():
                other = tuple(short if word == 'not' else word for word in words)
                self.members.setdefault(other, set()).update(labels)
                self.vocabulary.update(other)

    def read_classes(self) -> None:
        listed: dict[str, list[tuple[str, str]]] = {}
        for line in self.lines('classes.txt'):
            head, _, words = line.partition(':')
            name, kind = head.split()
            self.classes.add(name)
            self.labels.setdefault(name, len(self.labels))
            listed.setdefault(name, []).extend((word.strip(), kind) for word in words.split(',') if word.strip())
        for name, (_, beside) in self.codes.lists.items():
            self.classes.add(f'CODE-{name}')
            listed[f'CODE-{name}'] = [(word, 'w') for word in beside]
        for name, members in listed.items():
            for word, kind in members:
                for one, its_kind in listed[word[1:]] if word.startswith('@') else [(word, kind)]:
                    self.add_member(name, one, its_kind)

    def frames_of_codes(self) -> Iterator[str]:
        for fact, name, codes in self.codes.of_facts:
            yield f'{fact}: CODE-{name} .. {"|".join(codes)}'
            yield f'{fact}: {"|".join(codes)} CODE-{name}'
            if self.codes.lists[name][0] == 'a':
                yield f'{fact}: = {"|".join(codes)}'

    def read_frame(self, fact: str, flags: int, pattern: str) -> None:
        first = len(self.parts)
        flags |= pattern.startswith('=') << 2
        for part in re.split(' &(?=[ &])', pattern.lstrip('= ')):
            begin, gap = len(self.elements), False
            of_part = part.startswith('&') << 2 | part.lstrip('& ').startswith('!') << 3
            for item in part.lstrip('& !').split():
                if item == '..':
                    gap = True
                    continue
                names = [name for name in item.rstrip('?').strip('|').split('|') if name]
                self.elements.append(([self.label_of(name, pattern) for name in names],
                                      gap | item.endswith('?') << 1 | of_part))
                gap = False
            self.parts.append((begin, len(self.elements)))
        if len(self.elements) - self.parts[first][0] > MOST_ELEMENTS:
            raise SystemExit(f'more than {MOST_ELEMENTS} elements in: {pattern}')
        self.frames.append((self.fact[fact], flags, first, len(self.parts)))

    def label_of(self, name: str, pattern: str) -> int:
        if name.startswith('~'):
            self.add_member(name, name[1:].replace('_', ' '), 'v')
        elif not re.fullmatch('[A-Z][A-Z-]+', name):
            self.add_member(name, name.replace('_', ' '), 'w')
        elif name not in self.classes:
            raise SystemExit(f'no class {name} in: {pattern}')
        return self.labels[name]


def numbers(kind: str, name: str, values: Iterable[int | str]) -> Iterator[str]:
    listed = list(map(str, values)) or ['0']
    yield f'static const {kind} {name}[] = {{'
    for place in range(0, len(listed), 24):
        yield f'  {", ".join(listed[place:place + 24])},'
    yield '};'


def string(kind: str, name: str, data: bytes) -> Iterator[str]:
    """A compiler reads a string much faster than a list of numbers."""
    yield f'static const {kind} {name}[] = ""'
    for place in range(0, len(data), 64):
        yield '  "\\x' + data[place:place + 64].hex(' ').replace(' ', '\\x') + '"'
    yield ';'


def rank_of(word: str) -> int:
    """A number for the first letter. safeguard-words-text.c has the same."""
    return min(max(word.encode()[0] - ord('a') + 1, 0), N_RANKS - 1)


def hash_table(listed: list[str]) -> list[int]:
    """Each slot has the place of a text, plus 1, or is 0. safeguard_texts_find() has the same hash, FNV-1a."""
    slots = [0] * (len(listed) * 3 // 2 + 1)
    for place, text in enumerate(listed):
        hashed = 2166136261
        for byte in text.encode():
            hashed = (hashed ^ byte) * 16777619 % 2 ** 32
        slot = hashed % len(slots)
        while slots[slot]:
            slot = (slot + 1) % len(slots)
        slots[slot] = place + 1
    return slots


def texts(name: str, listed: list[str], is_searched: bool = True) -> Iterator[str]:
    """One long text, in which each ends with a zero, and where each begins."""
    places = itertools.accumulate((len(text.encode()) + 1 for text in listed), initial=0)
    yield from string('char', f'{name}_text', '\0'.join(listed).encode())
    yield from numbers('guint32', f'{name}_at', list(places)[:-1])
    slots = hash_table(listed) if is_searched else []
    yield from numbers('guint16', f'{name}_slots', slots)
    yield f'#define {name.upper()} {{{name}_text, {name}_at, {len(listed)}, {name}_slots, {len(slots)}}}'


def groups(name: str, listed: list[list[int]]) -> Iterator[str]:
    """Lists one after the other, and where each begins; one more place than there are lists."""
    yield from numbers('guint32', f'{name}_from', itertools.accumulate(map(len, listed), initial=0))
    yield from numbers('guint16', f'{name}_items', (number for one in listed for number in one))
    yield f'#define {name.upper()} {{{name}_from, {name}_items}}'


def tables(lists: Lists) -> Iterator[str]:
    words = sorted(lists.vocabulary, key=str.encode)
    number = {word: place for place, word in enumerate(words)}
    # Of each word what begins with it: how many more words follow, which, and the label.
    begun: list[list[int]] = [[] for _ in words]
    for form, labels in sorted(lists.members.items()):
        for label in sorted(labels):
            begun[number[form[0]]] += [len(form) - 1, *(number[word] for word in form[1:]), label]
    led: list[list[int]] = [[] for _ in lists.labels]
    for place, (_, _, first, _) in enumerate(lists.frames):
        for label in sorted(set(lists.elements[lists.parts[first][0]][0])):
            led[label].append(place)
    yield from texts('words', words)
    shapes: list[list[int]] = [[] for _ in range((MAX_LETTERS + 2) * N_RANKS)]
    for place, word in enumerate(words):
        if len(word.encode()) <= MAX_LETTERS + 1:
            shapes[len(word.encode()) * N_RANKS + rank_of(word)].append(place)
    yield from groups('by_shape', shapes)
    yield from numbers('guint32', 'letter_sets',
                       (sum({1 << byte % 32 for byte in words[place].encode()}) for place in itertools.chain(*shapes)))
    yield from groups('members', begun)
    yield from groups('labels', [labels for labels, _ in lists.elements])
    yield from groups('frames', led)
    yield from numbers('guint8', 'element_flags', (flags for _, flags in lists.elements))
    yield from numbers('guint64', 'label_bits',
                       (hex(sum({1 << label % 64 for label in labels})) for labels, _ in lists.elements))
    yield from numbers('guint16', 'part_from', [begin for begin, _ in lists.parts] + [len(lists.elements)])
    yield from numbers('guint8', 'frame_meaning', (fact for fact, *_ in lists.frames))
    yield from numbers('guint8', 'frame_flags', (flags for _, flags, _, _ in lists.frames))
    yield from numbers('guint16', 'frame_from', [first for _, _, first, _ in lists.frames] + [len(lists.parts)])

    stems = lists.stems()
    its_number = {text: place for place, text in enumerate(stems)}
    hung: list[list[int]] = [[] for _ in stems]
    for place, (*_, parts) in enumerate(lists.phrases):
        hung[its_number[max(parts, key=len)]].append(place)
    yield from texts('stems', stems)
    yield from numbers('guint16', 'topics',
                       (its_number[lists.topics[one]] + 1 if one in lists.topics else 0 for one in stems))
    yield from groups('phrases', hung)
    yield from groups('phrase_stems', [[its_number[part] for part in parts] for *_, parts in lists.phrases])
    yield from numbers('guint8', 'phrase_meaning', (fact for fact, *_ in lists.phrases))
    yield from numbers('guint8', 'phrase_flags', (flags for _, flags, *_ in lists.phrases))
    yield from numbers('guint16', 'phrase_numbers', (end for _, _, ends, _ in lists.phrases for end in ends))

    # Similar numbers are kept together, because the tables then compress better.
    signs, pairs = lists.signs(), lists.pairs()
    rows = [lists.points.get(sign, NO_POINTS) for sign in itertools.chain(*signs)]
    yield from string('gint8', 'points', array.array('b', itertools.chain(*zip(*rows))).tobytes())
    lows: list[list[int]] = [[] for _ in range(len(stems) + 1 + len(MARKERS))]
    for high, low, _ in pairs:
        lows[high if high <= len(stems) else len(stems) + 1 + high - min(MARKERS.values())].append(low)
    yield from groups('pairs', lows)
    yield from numbers('guint', 'first_sign', itertools.accumulate(map(len, signs), initial=0))

    spelling = sorted(lists.spelling.items(), key=lambda pair: pair[0].encode())
    yield from texts('typed', [typed for typed, _ in spelling])
    yield from texts('meant', [meant for _, meant in spelling], is_searched=False)
    either = sorted(lists.codes.either.items(), key=lambda pair: pair[0].encode())
    yield from texts('either', [short for short, _ in either])
    yield from texts('or_else', [other for _, other in either], is_searched=False)
    people = sorted(lists.people)
    yield from texts('people', people)
    yield from numbers('guint8', 'person_words', (PERSON_WORDS.index(lists.people[word]) for word in people))
    yield from texts('kept', sorted(lists.lines('not-slips.txt'), key=str.encode))

    yield 'const SafeguardLexicon safeguard_lexicon = {'
    for name in ('words', 'typed', 'meant', 'kept', 'either', 'or_else', 'stems', 'members', 'labels', 'frames',
                 'phrases', 'phrase_stems', 'people', 'by_shape', 'pairs'):
        yield f'  .{name} = {name.upper()},'
    for name in ('element_flags', 'part_from', 'frame_meaning', 'frame_flags', 'frame_from', 'phrase_meaning',
                 'phrase_flags', 'phrase_numbers', 'points', 'first_sign', 'letter_sets',
                 'label_bits', 'topics', 'person_words'):
        yield f'  .{name} = {name},'
    yield f'  .n_classes = {lists.n_classes}, .n_labels = {len(lists.labels)}, .n_frames = {len(lists.frames)},'
    yield '};'


def meanings(lists: Lists) -> Iterator[str]:
    yield 'const SafeguardMeaning safeguard_meanings[] = {'
    for meaning, leads, fact, marks, name in lists.facts:
        suggests = 'NULL' if fact == '-' else f'"{fact}"'
        flags = ', '.join(str(int(mark in marks)) for mark in ('abuse', 'context', 'effect'))
        yield f'  {{"{meaning}", "{name}", SAFEGUARD_LEADS_TO_{leads.upper()}, {suggests}, {flags}}},'
    yield '  {"ordinary"},'
    yield '};'
    yield f'const SafeguardMeaning *const safeguard_ordinary = &safeguard_meanings[{len(lists.facts)}];'


def main(folder: str, source: str, *notes: str) -> None:
    lists = Lists(pathlib.Path(folder), is_for_training=bool(notes))
    if notes:
        lists.take_signs_of(map(pathlib.Path, notes))
    lines = ['/* SPDX-License-Identifier: LGPL-2.1-or-later */', '/* Made from the lists of words. */',
             '#include "safeguard-lexicon-private.h"', *tables(lists), *meanings(lists)]
    pathlib.Path(source).write_text('\n'.join(lines) + '\n', encoding='utf-8')


if __name__ == '__main__':
    main(*sys.argv[1:])
