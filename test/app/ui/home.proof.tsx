// Tests the home screen with the real skill model: the first start, the estimate, today's list and the skills.
import { expect, it, vi } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { describeItem } from '#app/ui/screens/home/itemText.ts';
import { continueDay, isToDo, readToday } from '#app/ui/screens/home/today.ts';
import { renderStanding } from '#app/ui/text/estimate.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { stripStyles, widthOf } from '#app/ui/text/width.ts';
import { isPending, type Readiness } from '#practice/progress/study/index.ts';
import { readBuiltInCatalog } from '../../practice/progress/study/catalog.ts';
import { Student } from '../../practice/progress/study/student.ts';
import { fakeMachine } from './fakes.ts';
import { createBusyStudent, openHome } from './study.ts';
import { keys, waitForStableFrame } from './window.tsx';

it('asks one question at a time on the first start, and only then', { tags: ['nightly'] }, async () => {
  const student = new Student();
  const { frame, type } = await openHome(student, 80, 24);
  expect(frame()).toMatchSnapshot('experience');
  await type(`${keys.down}\r`);
  expect(frame()).toMatchSnapshot('date');
  await type('2026-04-13\r60\r');
  expect(student.store.readProgress().goal).toEqual({ experience: 'some', examDate: '2026-04-13', minutes: 60 });
  expect(frame()).toMatchSnapshot('day one');
});

it('offers the languages on the first screen, and keeps the answer', async () => {
  const { frame, type, deps } = await openHome(new Student(), 80, 24);
  deps.listLanguages = () => new Map(['en', 'ko'].map((code) => [code, loadTranslations(code).format('language')]));
  deps.setLanguage = (code) => Object.assign(deps, { translations: loadTranslations(code) });
  await type(keys.down + keys.right);
  expect(frame()).toMatchSnapshot();
  await type(keys.right);
  expect(frame()).toMatch(/ ▌ Some experience /);
});

it('opens a section without an answer, and does not ask a user with progress', async () => {
  const student = new Student();
  const { app, frame, type } = await openHome(student, 80, 24);
  await type('4');
  expect(frame()).toContain('How Kubernetes works');
  student.drill('dr-role');
  app.navigate('home');
  await waitForStableFrame();
  expect(frame()).toMatch(/ Today ─.* 1 done · \d+ min left\n/);
});

it('says that the daily time is done while a lab is still in progress', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some', minutes: 30 });
  student.study(3);
  const lab = 'sn-ingress-repair';
  student.takeExam('mock-a');
  student.attempt(lab, { points: 40 });
  student.store.changeProgress((draft) => {
    draft.opened = {
      lab,
      startedAt: student.now,
      hints: 0,
      before: { objects: {}, files: {} },
    };
  });

  const { frame } = await openHome(student, 80, 24);
  expect(frame()).toMatch(/ Today ─.* daily time done\n/);
});

it.each([
  [80, 24, 'en'],
  [120, 35, 'en'],
  [140, 40, 'en'],
  [160, 45, 'en'],
  [80, 24, 'ko'],
  [50, 12, 'en'],
])(
  'shows the estimate, the list, the bars and the skills at %dx%d in %s',
  { tags: ['nightly'] },
  async (columns, rows, language) => {
    const { frame, type } = await openHome(createBusyStudent(), columns, rows, language);
    const home = frame();
    expect(home).toMatchSnapshot('home');
    expect(home.split('\n')).toHaveLength(rows);
    await type('\t');
    expect(frame()).toMatchSnapshot('skills');
    await type('\r');
    expect(frame()).toMatchSnapshot('exercises');
    await type(keys.escape, keys.escape);
    expect(frame()).toBe(home);
  },
);

it('gives each day its dots, and marks a lost test by its score and its repair', async () => {
  const student = new Student({}, readBuiltInCatalog());
  student.progress.setGoal({ experience: 'some', examDate: '2026-03-14', minutes: 45 });
  student.takeExam('placement');
  student.sleep();
  student.test('gen-storage-2-14', { points: 40 });
  student.attempt('gen-storage-2-14');
  student.test('gen-cluster-2-42110', { points: 84 });

  const { frame } = await openHome(student, 120, 36);
  expect(
    frame()
      .split('\n')
      .slice(2, 6)
      .map((row) => row.slice(69)),
  ).toMatchSnapshot();
  expect([...frame().matchAll(/^ (\S) Test .* (\d+ of 100[, a-z]*?)(?: {2}|$)/gm)].map((row) => row.slice(1))).toEqual([
    ['✓', '40 of 100, repaired'],
    ['~', '84 of 100'],
  ]);
});

/** Skips the second tutorial, needs a hint in the first lab, and loses the first test. */
function createBeginner(): Student {
  const student = new Student({}, readBuiltInCatalog());
  const skipped = student.store.tutorials()[1]!.id;
  student.progress.setGoal({ experience: 'new', minutes: 45 });
  student.store.changeProgress((draft) => {
    draft.tutorials = { [skipped]: { isTestingOut: true } };
  });
  for (const [i, item] of student.progress.plan().items.entries())
    if (i === 2) student.attempt(item.id, { hints: 1 });
    else student.complete(item);

  student.sleep();
  student.study(2);
  student.test(student.progress.plan().items[0]!.id, { points: 45 });
  return student;
}

it.each([
  [80, 24, 'en'],
  [120, 36, 'en'],
  [80, 24, 'ko'],
  [50, 30, 'en'],
])('shows a beginner the course instead of the bars at %dx%d in %s', async (columns, rows, language) => {
  const { frame } = await openHome(createBeginner(), columns, rows, language);
  expect(frame()).toMatchSnapshot();
});

it('shows the gains of a day whose last short row is left', async () => {
  const student = new Student({}, readBuiltInCatalog());
  student.progress.setGoal({ experience: 'new', minutes: 45 });
  for (const item of student.progress.plan().items.slice(0, -1)) student.complete(item);
  const { frame } = await openHome(student, 80, 24);
  expect(frame()).toMatch(/ Gained today ─.* Today ─.* 4 min left\n.* Course ─/s);
});

it('counts skills after the first exam, and says what the estimate needs', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some' });
  student.takeExam('placement');
  const { frame } = await openHome(student, 80, 24);
  expect(frame()).toMatchSnapshot();
});

it('gives the reason of the selected row only, below the list', async () => {
  const student = new Student();
  student.attempt('ca-rbac-subresources');
  const { frame, type } = await openHome(student, 160, 45);
  const readReasons = () => frame().match(/(?<=^ +)(Your estimate needs|As in the exam).*/gm);
  expect(readReasons()).toEqual(['As in the exam, you have to find the cause without knowing the topic.']);
  await type(keys.down);
  expect(readReasons()).toEqual(['Your estimate needs a test in Cluster Architecture.']);
});

it.each([
  ['2026-03-30', /Time is short, so the plan cannot include everything\. That\s+would take \d+ minutes a day\.\n/],
  ['2026-03-03', /Time is short, so the plan cannot include everything\.\n/],
])('says once, in the question about minutes, that the time until %s is short', async (date, text) => {
  const { frame, type } = await openHome(new Student(), 80, 24);
  await type(`\r${date}\r`);
  expect(frame()).toMatch(text);
  await type('\r');
  expect(frame()).toMatch(/ Today ─/);
  expect(frame()).not.toContain('Time is short');
});

it('says nothing about a time that is enough', async () => {
  const { frame, type } = await openHome(new Student(), 80, 24);
  await type('\r2026-03-12\r720');
  expect(frame()).not.toContain('Time is short');
});

it.each([
  [80, 24],
  [160, 45],
])('starts the next step of any skill from the list at %dx%d', { tags: ['nightly'] }, async (columns, rows) => {
  const student = new Student();
  student.progress.setGoal({ experience: 'exam-soon' });
  student.attempt('ca-rbac-subresources');
  const report = (id: string): never => {
    throw new Error(`opens ${id}`);
  };
  const start = vi.spyOn(student.session, 'start');
  const startTest = vi.spyOn(student.session, 'startTest');
  const startDrills = vi.spyOn(student.session.drills, 'start');
  for (const spy of [start, startTest, startDrills]) spy.mockImplementation(report);
  const stepOf = (skill: string) => student.progress.snapshot().describeSkill(skill).step;
  const { type, frame } = await openHome(student, columns, rows);
  await type('\t');
  for (let i = 0; i < 5 && !frame().includes('← Cluster Architecture →'); i++) await type(keys.right);
  await type(`${keys.up.repeat(20)}\r\r`);
  expect(frame()).toContain('Your first test');
  await type('\r');
  expect(startTest.mock.calls).toEqual([[stepOf('rbac')?.id]]);
  await type(`${keys.up}\r`);
  expect(startDrills).toHaveBeenCalledWith('skill-rbac', expect.any(Number));
  await type(keys.escape, `${keys.down.repeat(10)}\t\r`);
  expect(start.mock.calls).toEqual([[stepOf('helm')?.id]]);
});

it.each([
  [80, 24],
  [140, 40],
])('selects a domain, a skill and an exercise with the mouse at %dx%d', async (columns, rows) => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some' });
  const { frame, type } = await openHome(student, columns, rows);
  const click = async (text: string): Promise<void> => {
    const lines = frame().split('\n');
    const y = lines.findIndex((line) => line.includes(text));
    const position = `${(lines[y]?.indexOf(text) ?? 0) + 1};${y + 1}`;
    await type(`\x1b[<0;${position}M\x1b[<0;${position}m`);
  };

  await click('Storage  ');
  await click('← ');
  expect(frame()).toContain('← Workloads & Scheduling →');
  await click('ing →');
  await click('Access modes');
  expect(frame()).toMatch(/← Storage →.*▌ Access modes /s);
  await click('▌ Access modes');
  expect(frame()).toMatch(/ Access modes ─.*▌ Lab .*Enter {2}Start/s);
});

it('has no large number until ten tasks count, and then the estimate', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some' });
  const readTop = async () =>
    (await openHome(student, 80, 24))
      .frame()
      .split('\n')
      .slice(2, 4)
      .map((row) => row.slice(0, 43).trimEnd());
  expect(await readTop()).toEqual(['   0 of 10 tests for a score estimate', `   ${'─'.repeat(30)}`]);

  student.takeExam('placement');
  expect(await readTop()).toEqual(['   5 of 10 tests for a score estimate', `   ${'━'.repeat(15)}${'─'.repeat(15)}`]);
});

const highScale = '     ────────────────────┃─━━━●━━━───  ┃ = pass 66';

it.each<[string, Partial<Readiness>, string[]]>([
  [
    'a low score',
    { expected: 52, low: 36, high: 69, missing: [{ kind: 'score', low: 36, needed: 66 }] },
    ['     Estimated score (36 to 69)', '52   Not ready yet', '     ───────────━━━━━●━━━┃━──────────  ┃ = pass 66'],
  ],
  [
    'no timed exam',
    { missing: [{ kind: 'exam-score', score: 50, needed: 66 }] },
    ['     Estimated score (70 to 90)', '80   Needs a timed exam · Press 5 to take one, and score 66.', highScale],
  ],
  [
    'withdrawn results',
    { missing: [{ kind: 'withdrawn', low: 60, needed: 66 }] },
    [
      '     Estimated score (70 to 90)',
      '80   Depends on disputes · With your withdrawn results, it could be',
      '     below 66.',
    ],
  ],
  [
    'nothing missing',
    { verdict: 'ready', missing: [] },
    ['     Estimated score (70 to 90)', '80   Likely to pass · This is not calibrated against real exams.', highScale],
  ],
])('keeps the advice beside the verdict with %s', (_, changes, expected) => {
  const readiness = {
    ...createBusyStudent().progress.readiness(),
    verdict: 'borderline' as const,
    expected: 80,
    low: 70,
    high: 90,
    ...changes,
  };
  const style = { width: 76, theme: { ...createTheme(0), isAscii: true }, translations: loadTranslations('en') };
  const lines = renderStanding({ readiness, courseProgress: undefined, isExamDay: false }, style);
  expect(lines.map((line) => stripStyles(line).trimEnd())).toEqual(expected);
});

it('lists an open loss below its skill, and starts its next step on Enter', { tags: ['nightly'] }, async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some' });
  student.takeExam('placement');
  const lab = student.test('ca-rbac-subresources', { points: 40 });
  const selectLoss = async () => {
    const home = await openHome(student, 80, 24);
    const started = (['start', 'startTest'] as const).map((name) =>
      vi.spyOn(home.deps.session, name).mockImplementation(fakeMachine().session.opened).mockClear(),
    );
    await home.type('\t');
    while (!home.frame().includes('← Cluster Architecture →')) await home.type(keys.right);
    await home.type('\x1b[H', keys.down);
    const row = /▌.*/.exec(home.frame())![0].replace(/ +/g, ' ');
    await home.type('\r');
    return [row.replace(student.outline(lab).title, 'TITLE'), ...started.map(({ mock }) => mock.calls.flat())];
  };
  expect(await selectLoss()).toEqual(['▌ TITLE repair next', [lab], []]);

  student.attempt(lab);
  expect(await selectLoss()).toEqual(['▌ TITLE retest from Mar 5', [], []]);
  student.sleep(3);
  expect(await selectLoss()).toEqual(['▌ TITLE retest is due', [], [lab]]);
});

it('has a short name for every skill that fits in a result', () => {
  const skills = new Student().store.skills();
  for (const translations of ['en', 'ko'].map((code) => loadTranslations(code)))
    expect(skills.filter(({ id }) => widthOf(translations.format(`skillNames.${id}`)) > 24)).toEqual([]);
});

it("opens each kind of item in today's list", { tags: ['nightly'] }, async () => {
  const student = new Student();
  student.progress.setGoal({ minutes: 90 });
  for (const skill of ['helm', 'volumes', 'jobs', 'ingress', 'kubelet']) student.test(skill);
  for (const lab of ['ts-top-pod-to-file', 'ts-kubelet-stopped', 'ts-service-selector']) student.attempt(lab);
  student.sleep();
  const { session } = student;
  // Opening an item needs a cluster, so each runner only reports what it was asked to open.
  const report = (id?: string): never => {
    throw new Error(`opens ${id}`);
  };
  vi.spyOn(session, 'start').mockImplementation(report);
  vi.spyOn(session, 'startTest').mockImplementation(report);
  vi.spyOn(session.drills, 'start').mockImplementation(report);
  vi.spyOn(session.tutorial, 'enter').mockImplementation(report);
  vi.spyOn(session.tutorial, 'isPossible', 'get').mockReturnValue(true);
  const { frame, type } = await openHome(student, 140, 45);
  const { items } = student.progress.plan();
  for (const kind of ['drill', 'tutorial', 'test', 'lab', 'incident']) {
    const index = items.findIndex((item) => item.kind === kind);
    await type(keys.escape, keys.escape, `\x1b[H${keys.down.repeat(index)}\r`);
    expect(/\n +opens (\S+).*$/.exec(frame())?.[1]).toBe(items[index]?.id ?? kind);
  }
});

it('refuses an invalid date or time, and saves nothing when the form is canceled', { tags: ['nightly'] }, async () => {
  const student = new Student();
  const { frame, type } = await openHome(student, 80, 24);
  const messageAfter = async (input: string): Promise<string | undefined> => {
    await type(input);
    return frame()
      .split('\n')
      .at(-1)
      ?.replace(/ {2,}\^G.*/, '');
  };
  await type('\r');
  expect(await messageAfter('2026-02-30\r')).toBe(
    ' Enter a valid date as YYYY-MM-DD, such as 2026-04-13, or leave it empty.',
  );
  expect(await messageAfter('2026-03-01\r')).toBe(' The exam date is in the past. Today is 2026-03-02.');
  await type('\x15\r');
  for (const minutes of ['9', '721', '1e2', '\x15'])
    expect(await messageAfter(`${minutes}\r`)).toBe(' Enter a whole number of minutes from 10 to 720.');
  await type(keys.escape, keys.escape);
  expect(frame()).toContain('Where do you want to begin?');
  expect(student.progress.isNewUser).toBe(true);
});

it('changes the experience, the date, the minutes and the language in the settings', async () => {
  const student = createBusyStudent();
  const { frame, type, deps } = await openHome(student, 80, 24);
  deps.listLanguages = () => new Map(['en', 'ko'].map((code) => [code, loadTranslations(code).format('language')]));
  deps.setLanguage = (code) => Object.assign(deps, { translations: loadTranslations(code) });
  await type('g', `${keys.right}\t\x15\t\t20\t${keys.left}`);
  await type('\r');
  expect(student.store.readProgress().goal).toEqual({ experience: 'exam-soon', minutes: 20 });
  expect(frame()).toMatch(/\n 오늘 할 일 ─.*\n 설정을 저장했습니다\./s);
});

it('gives the same reasons as the plan command', async () => {
  const student = createBusyStudent();
  const { app } = await openHome(student, 80, 24);
  const items = [...student.days.flat(), ...student.progress.plan().items.filter(isPending)];
  // The app shortens the names of domains, and rounds points.
  const same = items.filter(({ cause }) => cause.kind !== 'missing-domain' && !('lost' in cause));
  expect(same.map((item) => describeItem(app, item))).toEqual(same.map(({ why }) => why));
});

it.each([
  [80, 24, 'en'],
  [160, 45, 'ko'],
])(
  'leads to the next item, and after the last one to the list of tomorrow, at %dx%d in %s',
  { tags: ['nightly'] },
  async (columns, rows, language) => {
    const student = createBusyStudent();
    const { app, frame, type } = await openHome(student, columns, rows, language);
    const listPending = () => student.progress.plan().items.filter(isPending);
    const opened: string[] = [];
    const recordStart = (id: string): never => {
      opened.push(id);
      throw new Error('the student has no cluster');
    };
    vi.spyOn(student.session, 'start').mockImplementation(recordStart);
    vi.spyOn(student.session, 'startTest').mockImplementation(recordStart);
    vi.spyOn(student.session.drills, 'start').mockImplementation(recordStart);
    expect(listPending().length).toBeGreaterThan(2);
    const findNext = () => readToday(app).items.find(isToDo);
    for (let next = findNext(); next; next = findNext()) {
      continueDay(app, next);
      await waitForStableFrame();
      expect(app.docs.isOpen ? app.docs.reading?.page.id : opened.at(-1)).toBe(next.id);
      if (next.kind === 'page') await type(keys.escape);
      student.complete(next);
    }
    continueDay(app, undefined);
    await waitForStableFrame();
    expect(frame()).toMatchSnapshot('home');
  },
);

it("shows a beginner a lab's target time, and ends the day with what they gained", async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'new', minutes: 90 });
  const { items } = student.progress.plan();
  const lab = items.find(({ kind }) => kind === 'lab');
  const { app, frame, type } = await openHome(student, 120, 30);
  await type(keys.down.repeat(items.indexOf(lab!)));
  expect(frame()).toMatch(new RegExp(` ${lab?.title} .* ${(lab?.minutes ?? 0) / 2} min\\n`));
  for (const item of items) student.complete(item);
  app.resize({ columns: 80, rows: 24 });
  app.navigate('home');
  await waitForStableFrame();
  expect(frame()).toMatchSnapshot();
});

it.each([
  [80, 24],
  [120, 36],
  [50, 12],
])('ends a day with its first gains, and with the estimate that it has raised, at %dx%d', async (columns, rows) => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some', examDate: '2026-03-09', minutes: 30 });
  student.takeExam('mock-a', 40);
  student.sleep();
  student.takeExam('mock-b', 100);
  for (const item of student.progress.plan().items.filter(isPending)) student.complete(item);
  expect((await openHome(student, columns, rows)).frame()).toMatchSnapshot();
});

it('gives tomorrow the minutes that the next morning has, also if its list is longer than the day', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'new', minutes: 10 });
  student.study(1);
  for (const item of student.progress.plan().items) student.complete(item);
  const { frame } = await openHome(student, 80, 24);
  const evening = /Tomorrow ─.* (\d+) min/.exec(frame())?.[1];

  student.sleep();
  expect([evening, student.progress.plan().minutesLeft]).toEqual(['10', 10]);
});

it('starts the placement test after one question, and warns if that discards a lab', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some' });
  const start = vi.spyOn(student.session.exam, 'start').mockImplementation(() => expect.unreachable());
  const { app, frame, type } = await openHome(student, 80, 24);
  await type('\r');
  expect(frame()).toContain('It cannot be paused.');
  await type('\r');
  expect(start).toHaveBeenCalledOnce();
  vi.spyOn(app.session, 'current').mockReturnValue(fakeMachine().session.start('web'));
  await type('\r');
  expect(frame()).toContain('Discard ');
  await type(keys.escape);
  expect(start).toHaveBeenCalledOnce();
});

it('shows pages, drills and families in Korean, and finds them by those titles', { tags: ['nightly'] }, async () => {
  const student = new Student();
  student.takeExam('mock-a');
  const { frame, type } = await openHome(student, 80, 24, 'ko');
  await type('o', '/스태틱');
  expect(frame()).toMatch(/▌ 스태틱 파드/);
  await type(keys.escape, keys.escape, '3', '/들여');
  expect(frame()).toContain('들여쓰기 수정');
  await type(keys.escape, keys.escape, '2', '/어드미션');
  expect(frame()).toContain('스케줄링과 어드미션');
});

it('has only a warm-up on the day of the exam, and then offers a new date', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some', examDate: '2026-03-03' });
  student.sleep();
  expect((await openHome(student, 80, 24)).frame()).toMatchSnapshot('day of the exam');
  student.sleep();
  const { app, frame, type } = await openHome(student, 80, 24);
  expect(frame()).toMatchSnapshot('next day');
  await type('\r');
  expect(app.settings).toBeDefined();
  expect(frame()).toMatch(/▌ Exam date/);
});
