// SPDX-License-Identifier: LGPL-2.1-or-later
// Concerns and the rulings on them, as a script reads them.
import {test, done, assert, assertEqual, assertThrows} from './tap.js';
import {Safeguard} from './recording.js';

const policy = Safeguard.Policy.load('stockport', '2019-10-01');
const {thresholds} = policy;
const note = noted => Safeguard.Concern.new(thresholds, noted);
const assess = noted => thresholds.assess(note(noted));

await test('a concern is made in one go', () => {
    const concern = note({
        present: ['significant-harm'], absent: ['complex-needs'],
        facts: {'needs-unclear': true, 'good-progress': false, 'reporter': 'public'},
        events: {'referral-received': '2019-10-07'},
    });
    assertEqual(['significant-harm', 'complex-needs', 'needs-unclear', 'good-progress', 'reporter',
        'immediate-danger'].map(fact => concern.get_fact(fact)),
    ['present', 'absent', 'present', 'absent', 'public', 'unknown']);
    assertEqual(concern.events.map(event => event.event_type), ['referral-received']);
});

await test('what a concern refuses', () => {
    for (const [noted, nick] of [
        [{present: ['significant-ham']}, 'unknown-fact'],
        [{present: ['complex-needs'], absent: ['complex-needs']}, 'contradiction'],
        [{facts: {'needs-unclear': 1}}, 'wrong-type'],
        [{facts: {'reporter': 'neighbour'}}, 'wrong-value'],
    ])
        assertThrows(() => note(noted), error => error.nick === nick);
    assertThrows(() => note({facts: {'needs-unclear': 0.5}}), /whole number/);
});

await test('facts alone are judged in one call', () => {
    assertEqual(thresholds.assess_facts(['significant-harm'], ['immediate-danger']).to_json(),
        assess({present: ['significant-harm'], absent: ['immediate-danger']}).to_json());
    assertEqual(thresholds.assess_facts([]).level, null);
    // No fact with a value, nor one of a kind that GJS cannot read, is passed over.
    for (const facts of ['significant-harm', {'significant-harm': true}, new Set(['significant-harm']), [null]])
        assertThrows(() => thresholds.assess_facts(facts), /./);
});

await test('a judgement stands beside the rules', () => {
    const concern = note({present: ['significant-harm']});
    concern.record_judgement(3, 'social-worker', '2019-10-08', 'history');
    const ruling = thresholds.assess(concern);
    for (const judgements of [concern.get_judgements(), ruling.get_judgements()]) {
        const [judgement] = judgements;
        assertEqual([judgement.level, judgement.by, judgement.whenText, judgement.reason],
            [3, 'social-worker', '2019-10-08', 'history']);
        assertEqual(judgement.get_level_name(), [...thresholds.get_levels()][2].name);
    }
    assert(ruling.findings.some(finding => finding.code === 'judgement-lower'));
});

await test('a decision on signs of harm stands beside the rules', () => {
    const concern = note({present: ['radicalisation', 'neglect']});
    concern.record_decision('early-help', ['neglect'], 'school lead', '2019-10-08', 'a visit');
    const [decision] = concern.get_judgements();
    assertEqual([decision.get_duty(), [...decision.get_signs()]], ['early-help', ['neglect']]);
    const ruling = thresholds.assess(concern);
    assertEqual([...ruling.get_also_owed()].map(duty => duty.id), ['prevent-referral']);
});

await test('a ruling has a first screen', () => {
    const summary = assess({present: ['significant-harm']}).get_summary();
    assertEqual([summary.get_urgency(), summary.is_danger()], [Safeguard.Urgency.NOW, false]);
    assert(summary.get_headline().length >= summary.get_short().length);
    assert(summary.get_why().includes('Children Act 1989'));
    assert(summary.get_family().includes('Do not tell the parents first'));
    assert([...summary.get_notices()][0].includes('Call 999'));
    assert([...summary.get_questions()].length <= 3);
    assertEqual([...assess({present: ['neglect']}).get_questions()][0].get_child(), null);
    const [first] = [...summary.get_steps()];
    assertEqual([first.get_who(), first.get_by(), first.get_due_day()], ['the person with the concern', 'now', null]);
    assert(first.get_act().includes("children's social care"));
    assert(first.get_contact() !== null);
});

await test('a contact of today in any area', () => {
    for (const area of ['leeds', 'stockport', 'Kirklees Council', 'nowhere']) {
        const {summary} = Safeguard.assess_contact(area, ['neglect']);
        assertEqual(`${summary}`, summary.to_text());
        assert(summary.to_text().startsWith("Tell children's social care today."));
    }
});

await test('a note in people\'s own words', () => {
    const concern = Safeguard.Concern.new(thresholds);
    assert(concern.add_note('his stepdad hit him with a belt'));
    assertEqual(concern.get_fact('abuse'), 'unknown');
    const abuse = () => thresholds.assess(concern).get_suggestions().find(one => one.get_fact() === 'abuse');
    assertEqual([abuse().get_said(), abuse().get_state(), abuse().get_ask()],
        [Safeguard.Mention.STATED, Safeguard.SuggestionState.OPEN, 'Are there signs of abuse?']);
    assert(abuse().get_name().includes('abuse') && abuse().get_words().includes('hit him'));
    assert(concern.reject_suggestion('abuse'));
    assertEqual(abuse().state, Safeguard.SuggestionState.REJECTED);
    const {summary} = Safeguard.assess_contact('leeds', ['his stepdad hit him with a belt']);
    assert(summary.to_text().startsWith('Your note suggests'));
    assert(summary.get_action() >= Safeguard.Action.REFER_TODAY && summary.is_provisional() && summary.is_conditional());
    assertEqual([summary.get_tell_family(), summary.get_emergency_service()],
        [Safeguard.TellFamily.NOT_FIRST, Safeguard.EmergencyService.NONE]);
});

await test('a form has what to ask and what was answered', () => {
    const concern = note({present: ['neglect'], absent: ['immediate-danger']});
    const form = Safeguard.Form.new(policy, concern, null);
    assertEqual(form.get_summary().get_short(), thresholds.assess(concern).get_summary().get_short());
    const asked = [...form.get_questions()];
    assertEqual([asked[0].get_fact(), asked[0].get_name(), asked[0].get_answer()],
        ['immediate-danger', 'danger right now', 'no']);
    assert(asked[0].get_ask() && asked[0].get_help());
    const neglect = asked.find(question => question.get_fact() === 'neglect');
    assertEqual([neglect.get_kind(), [...neglect.get_choices()], neglect.get_narrows()],
        [Safeguard.AnswerKind.YES_NO, [], null]);
    assertEqual([neglect.has_least(), neglect.has_most()], [[false, 0], [false, 0]]);
    assert(neglect.get_group() && neglect.get_group_name());
});

await test('a ruling reads like JavaScript', () => {
    const ruling = assess({
        present: ['significant-harm'], events: {'referral-received': '2019-10-07'},
    });
    assertEqual([ruling.level.name, ruling.level.number, ruling.level.id],
        ['Safeguarding concerns', 4, 'safeguarding-concerns']);
    assertEqual(ruling.level.citations[0].document, 'Safeguarding Children in Stockport');
    assertEqual(ruling.clocks.map(clock => clock.due), ['2019-10-08', '2019-12-09']);
    assert(ruling.why().includes('Level 4, Safeguarding concerns'));
    assertEqual([ruling.outcome, ruling.highestPossible, ruling.statute, ruling.assessment,
        ruling.coordinator, ruling.route, ruling.consent, ruling.is_emergency()],
    [Safeguard.Outcome.DECIDED, 4, 'section-47', 'single-assessment', 'social-worker',
        'massh-form', null, false]);
});

await test('of what policy and moment it is', () => {
    const ruling = thresholds.assess_at(note({present: ['significant-harm']}),
        new Date('2019-10-09T08:00:00Z'));
    assertEqual([ruling.area, ruling.edition, ruling.on, ruling.at.toISOString(), ruling.known],
        ['stockport', 'stockport-2019', '2019-10-01', '2019-10-09T08:00:00.000Z', null]);
    assertEqual(ruling.digest, policy.digest);
    assertEqual([...ruling.layers], [...policy.layers]);
    assertEqual(JSON.parse(ruling.to_json()).result.level.number, 4);
});

await test('immediate danger comes first', () => {
    const ruling = assess({present: ['immediate-danger']});
    const [danger] = ruling.findings;
    assertEqual([danger.code, danger.severity],
        ['immediate-danger', Safeguard.FindingSeverity.DUTY]);
    assert(danger.message.includes('999'));
    assert(danger.get_arguments().route.startsWith('call 999. Ask for an ambulance first'));
    assertEqual(danger.facts, ['immediate-danger']);
    assertEqual([ruling.get_danger(), ruling.emergency], [Safeguard.Answer.YES, true]);
    assertEqual([danger.citations.length, danger.is_verified(), ruling.is_emergency()],
        [1, true, true]);
    assertEqual(ruling.level, null);
});

await test('why not, and what would do', () => {
    const ruling = assess({present: ['needs-unclear'], absent: ['significant-harm']});
    const [harm] = ruling.why_not(4);
    assertEqual([harm.row, harm.answer, harm.state],
        ['significant-harm', '4', Safeguard.RowState.NO]);
    const [need] = harm.get_needs();
    assertEqual([need.fact, need.found, need.needed], ['significant-harm', 'absent', 'present']);
    assertEqual(ruling.trace.map(row => row.row), thresholds.rows);
    const [change] = ruling.smallest_changes(4);
    assertEqual([change.to, change.needs.length], ['4', 1]);
});

await test('what is asked', () => {
    const question = assess({present: ['needs-unclear']}).questions
        .find(each => each.fact === 'significant-welfare-concern');
    assertEqual([question.ask, question.from, question.to],
        ["Are there significant concerns for the child's welfare?", '2', ['4']]);
});

await test('what the document leaves open', () => {
    const ruling = assess({absent: ['good-progress', 'single-need-met-by-universal', 'additional-need',
        'needs-unclear', 'increasing-unmet-need', 'complex-needs', 'significant-welfare-concern',
        'significant-harm']});
    const [gap] = ruling.undecided;
    assertEqual([gap.id, gap.citations.length], ['level-1-lines', 1]);
    assert(gap.says.includes('does not say'));
    assertEqual(gap.readings.map(reading => [reading.id, reading.answer]),
        [['any-line', 'yes'], ['every-line', 'no']]);
    assertEqual(ruling.level, null);
});

await test('what is owed in any area', () => {
    const ruling = assess({present: ['likely-significant-harm']});
    const {duty} = ruling;
    assertEqual([duty.id, duty.agreement], ['section-47', 'no agreement is needed']);
    assert(duty.name.includes('section 47') && duty.act.includes('strategy discussion'));
    assert(duty.who.includes("children's social care") && duty.by.includes('one working day'));
    assertEqual(duty.citations.map(citation => citation.document),
        ['Children Act 1989', ...Array(2).fill('Working Together to Safeguard Children')]);
    assertEqual([ruling.harm, ruling.pointsTo.number], [Safeguard.Answer.YES, 4]);
    assert(ruling.sharing.includes("do not need the family's agreement"));
    assertEqual(thresholds.levels.map(level => level.duty), ['universal', 'early-help', 'early-help', null]);
});

await test('a caseload in one call', () => {
    const flags = thresholds.facts.filter(fact => !['reporter', 'age'].includes(fact));
    const words = thresholds.caseWords;
    const packed = new BigUint64Array(2 * words);
    packed[0] = 1n << BigInt(flags.indexOf('significant-harm'));
    packed[words] = 1n << BigInt(flags.indexOf('needs-unclear'));
    const answers = thresholds.assess_bytes(new Uint8Array(packed.buffer));
    const {DECIDED} = Safeguard.Outcome, {UNDETERMINED} = Safeguard.Answer;
    assertEqual([...new Int16Array(answers.slice().buffer)],
        [4, 4, DECIDED, UNDETERMINED, 2, 4, DECIDED, UNDETERMINED]);
    assertEqual(thresholds.matchedWords, 1);
    assertEqual(thresholds.levels.map(level => level.number), [1, 2, 3, 4]);
});

done();
