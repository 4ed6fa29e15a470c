// Tests what a day gains, in the rows that Home and `cka-lab plan` show.
import { expect, it } from 'vitest';
import { inEnglish, plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatPlan } from '#app/cli/text/planText.ts';
import { renderDayStrip } from '#app/ui/text/dayStrip.ts';
import { formatGain, renderGainRows } from '#app/ui/text/gains.ts';
import { ensureTutorialRecord } from '#practice/progress/stepPosition.ts';
import { formatDay, isPending } from '#practice/progress/study/index.ts';
import { fixedCatalog } from '../../practice/progress/study/catalog.ts';
import { Student } from '../../practice/progress/study/student.ts';

const style = inEnglish({ theme: plainTheme, width: 100 });
const lab = 'ca-rbac-subresources';
const easyLab = fixedCatalog.labs.find(({ difficulty }) => difficulty === 1)!.id;

const readGains = ({ progress }: Student): string[] =>
  progress.snapshot().todaysGains.map((gain) => formatGain(gain, style.translations));

it('gains nothing from a task that was solved with its solution', () => {
  const student = new Student();
  student.attempt(lab, { helped: true });
  expect(readGains(student)).toEqual([]);

  student.sleep();
  student.test(lab, { points: 40 });
  student.attempt(lab, { helped: true });
  expect(readGains(student)).toEqual([]);
});

it('gains a tutorial with help if its challenge was shown before it was first finished', () => {
  const student = new Student();
  const showChallenge = (id: string): void =>
    student.store.changeProgress((draft) => {
      ensureTutorialRecord(draft, id).challengeShownAt = student.now;
    });
  showChallenge('first');
  student.complete({ kind: 'tutorial', id: 'first' });
  student.complete({ kind: 'tutorial', id: 'inspect' });
  student.now += 1;
  showChallenge('inspect');

  expect(renderGainRows(student.progress.snapshot().todaysGains, { ...style, width: 60 })).toMatchInlineSnapshot(`
    [
      "● Tutorial  Inspect a cluster     new ━━━━━━━━━━━━━━━► done",
      "○ Tutorial  How Kubernetes works  new ───────► with help",
    ]
  `);
});

it('gains nothing from repeating a task that was solved alone', () => {
  const student = new Student();
  student.attempt(lab);
  student.attempt(lab);
  expect(readGains(student)).toEqual(['new → 100']);

  student.sleep();
  student.attempt(lab);
  student.attempt(lab, { hints: 1 });
  student.test(lab);
  expect([readGains(student), student.progress.changesOf({ kind: 'test', id: lab }).gain]).toEqual([[], undefined]);
});

it.each([
  ['a solve with hints', { hints: 1 }],
  ['a hint and a reset', { hints: 1, points: 0, unchecked: true } as const],
])('counts a subject as solved alone only on a later day than %s', (_, help) => {
  const student = new Student();
  student.attempt(lab, help);
  student.attempt(lab);
  expect(readGains(student)).toEqual(['new → with help']);

  student.sleep();
  student.attempt(lab);
  expect(readGains(student)).toEqual(['helped → 100']);
});

it('gains from the first repair of a loss, and from its retest', () => {
  const student = new Student();
  student.test(lab, { points: 40 });
  student.sleep();
  student.attempt(lab);
  student.attempt(lab);
  expect(readGains(student)).toEqual(['40 → retest Thu']);

  student.sleep(2);
  student.test(lab);
  expect(readGains(student)).toEqual(['40 → 100']);
  expect(student.progress.changesOf({ kind: 'test', id: lab }).gain?.kind).toBe('closedLoss');
});

it('counts an easy lab before the first test', () => {
  const student = new Student();
  student.attempt(easyLab);
  student.test(lab, { points: 0 });
  expect(readGains(student)).toEqual(['new → 100']);
});

it('counts a later easy lab only after a tutorial, whatever the experience is now', () => {
  const student = new Student();
  student.test(lab, { points: 0 });
  student.attempt(easyLab);
  student.sleep();
  student.complete({ kind: 'tutorial', id: 'first' });
  student.attempt(easyLab);

  for (const experience of ['new', 'some'] as const) {
    student.progress.setGoal({ experience });
    expect([readGains(student), student.progress.snapshot().gains.length]).toEqual([['new → 100', 'new → done'], 2]);
  }
});

it('gains from the first whole run of a tutorial, and counts one that was tested out of as finished', () => {
  const student = new Student();
  student.store.changeProgress((draft) => {
    ensureTutorialRecord(draft, 'first').isTestingOut = true;
  });
  const days = [0, 1, 2].map(() => {
    student.sleep();
    student.complete({ kind: 'tutorial', id: 'first' });
    return [readGains(student), student.progress.countTutorials().count];
  });
  expect(days).toEqual([
    [[], 1],
    [['new → done'], 1],
    [[], 1],
  ]);
});

it('draws the arrows as bars if there is room, and half a bar for a repair', () => {
  const student = new Student();
  student.test(lab, { points: 40 });
  student.attempt(lab);
  student.complete({ kind: 'tutorial', id: 'first' });
  const { todaysGains } = student.progress.snapshot();
  expect([100, 50].map((width) => renderGainRows(todaysGains, { ...style, width }))).toMatchInlineSnapshot(`
    [
      [
        "● Tutorial  How Kubernetes works                    new ━━━━━━━━━━━━━━━━━━━━━━━► done",
        "○ Repair    Grant scale, logs and exec permissions   40 ───────────► retest Thu",
      ],
      [
        "● Tutorial  How Kubernetes works  new → done",
        "○ Repair    Grant scale, logs a…   40 → retest Thu",
      ],
    ]
  `);
});

it('ends the text of a finished day with its gains', () => {
  const student = new Student();
  const { progress } = student;
  progress.setGoal({ experience: 'new', minutes: 20 });
  const readEnd = () => formatPlan(progress.plan(), style, () => progress.snapshot().todaysGains).split('\n\n')[2];
  const [first, ...rest] = progress.plan().items.filter(isPending);

  expect(readEnd()).toBeUndefined();
  student.complete(first!);
  expect([student.progress.plan().minutesLeft <= 5, readEnd()]).toEqual([true, expect.stringContaining('new ━')]);
  for (const item of rest) student.complete(item);
  expect(readEnd()).toMatchInlineSnapshot(`
    "Gained today
      ● Tutorial  How Kubernetes works  new ━━━━━━━━━━━━━━━━━━━━━━━► done
    "
  `);
});

it.each([
  ['tomorrow', 30, null, ' Wed  Thu  Fri  Sat  Sun [Mon] Tue '],
  ['later if the past leaves room', 1, null, ' Sun [Mon] Tue  Wed  Thu  Fri  Sat '],
  ['after two past days in the last week', 30, 7, ' Sat  Sun [Mon] Tue  Wed  Thu  Fri '],
  ['with the exam', 30, 2, ' Thu  Fri  Sat  Sun [Mon] Tue  CKA '],
])('ends the days %s', (_, pastDays, daysLeft, names) => {
  const { today } = new Student().progress.snapshot();
  const plan = { today: formatDay(today), daysLeft, mockExams: [] };
  expect(renderDayStrip({ plan, gains: [], firstDay: today - pastDays }, 7, style)[2]).toBe(names);
});
