// Tests the home screen with the real skill model: the first-start question, readiness, and today's list.
import { expect, it, vi } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { describeItem } from '#app/ui/screens/home/itemText.ts';
import { continueDay, isToDo, readToday } from '#app/ui/screens/home/today.ts';
import { isPending } from '#practice/study/index.ts';
import { Student } from '../../practice/study/student.ts';
import { fakeMachine } from './fakes.ts';
import { createBusyStudent, openHome } from './study.ts';
import { keys, sizes, waitForStableFrame } from './window.tsx';

it.each(sizes)('asks where to begin on the first start, and only then, at %dx%d', async (columns, rows) => {
  const student = new Student();
  const { frame, type } = await openHome(student, columns, rows);
  expect(frame()).toMatchSnapshot('question');
  await type(keys.down, '\r');
  expect(frame()).toMatchSnapshot('date and minutes');
  await type('2026-04-13\r', '60\r');
  expect(student.store.readProgress().goal).toEqual({ experience: 'some', examDate: '2026-04-13', minutes: 60 });
  expect(frame()).toMatchSnapshot('answered');
});

it('the menu works without an answer, and a user with progress is not asked', async () => {
  const student = new Student();
  const { frame, type } = await openHome(student, 80, 24);
  await type('l');
  expect(frame()).toMatch(/^ cka-lab: labs/);
  student.drill('dr-role');
  await type(keys.escape);
  expect(frame()).toMatch(/── Today .*\n {3}✓ {2}Drills {6}create role /);
});

it.each([
  [80, 24, 'en'],
  [140, 45, 'en'],
  [80, 24, 'ko'],
  [50, 12, 'en'],
])("shows readiness and today's list at %dx%d in %s", async (columns, rows, language) => {
  const { frame } = await openHome(createBusyStudent(), columns, rows, language);
  expect(frame()).toMatchSnapshot();
  expect(frame().split('\n')).toHaveLength(rows);
});

it("opens each kind of item in today's list", { tags: 'long' }, async () => {
  const student = new Student();
  student.progress.setGoal({ minutes: 90 });
  for (const skill of ['helm', 'volumes', 'jobs', 'ingress', 'kubelet']) student.test(skill);
  for (const lab of ['ts-top-pod-to-file', 'ts-kubelet-stopped', 'ts-service-selector']) student.attempt(lab);
  for (let i = 0; i < 2; i++) student.attempt('ca-rbac-subresources', { points: 0 });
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
  await type('\r');
  expect(frame().split('\n')[1]).toBe(' RBAC: Roles and bindings');
  for (const kind of ['drill', 'tutorial', 'test', 'lab', 'incident']) {
    const index = items.findIndex((item) => item.kind === kind);
    await type(keys.escape, keys.escape, `\x1b[H${keys.down.repeat(index)}\r`);
    expect(/\n opens (\S+).*$/.exec(frame())?.[1]).toBe(items[index]?.id ?? kind);
  }
});

it('offers the placement test if the exam is soon', async () => {
  const { frame, type } = await openHome(new Student(), 80, 24);
  await type(keys.down, keys.down, '\r', '\r', '\r', '\r');
  expect(frame()).toMatchSnapshot();
});

it('refuses an invalid date or time, and saves nothing when the form is canceled', async () => {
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
  await type(keys.escape);
  expect(student.progress.isNewUser).toBe(true);
});

it('changes the experience, the date, the minutes and the language in the settings', async () => {
  const student = createBusyStudent();
  const { frame, type, deps } = await openHome(student, 80, 24);
  deps.listLanguages = () => new Map(['en', 'ko'].map((code) => [code, loadTranslations(code).format('language')]));
  deps.setLanguage = (code) => Object.assign(deps, { translations: loadTranslations(code) });
  await type('g', `${keys.right}\t\x15\t20\t${keys.left}`);
  expect(frame()).toMatchSnapshot();
  await type('\r');
  expect(student.store.readProgress().goal).toEqual({ experience: 'exam-soon', minutes: 20 });
  expect(frame()).toMatch(/── 오늘 할 일 .*\n 설정을 저장했습니다\./s);
});

it('gives the same reasons as the plan command', async () => {
  const student = createBusyStudent();
  const { app } = await openHome(student, 80, 24);
  const items = [...student.days.flat(), ...student.progress.plan().items.filter(isPending)];
  expect(items.map((item) => describeItem(app, item))).toEqual(items.map(({ why }) => why));
});

it.each([
  [80, 24, 'en'],
  [160, 45, 'ko'],
])(
  'leads to the next item, and after the last one to the summary, at %dx%d in %s',
  { tags: 'long' },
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
    expect(listPending().map(({ kind }) => kind)).toEqual(expect.arrayContaining(['page', 'drill', 'test', 'lab']));
    await type('\r', keys.escape);
    expect(readToday(app).items.find(({ kind }) => kind === 'page')?.reason).toBe('done');
    expect(frame()).toMatch(/^ > · {2}(Drills|드릴) /m);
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
    await type(keys.up);
    expect(frame()).toMatchSnapshot('summary');
    await type('\r');
    expect(frame()).toMatchSnapshot('home');
  },
);

it('names the item that follows an exam, and gives the placement test no verdict', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some', minutes: 90 });
  student.takeExam('placement', 10);
  const next = student.progress.plan().items.find(isPending);
  expect(next).toMatchObject({ reason: 'exam', id: student.session.exam.report().next[0]?.id });
  const start = vi.spyOn(student.session, 'start').mockImplementation(() => expect.unreachable());
  const { frame, type } = await openHome(student, 80, 24);
  await type('e', '\x1b[F');
  expect(frame()).toMatch(/placement +starting level [\d.]+ of 100 +\d+:\d+/);
  await type('\r');
  expect(frame()).toMatch(/Your expected exam score is now \d+ \(range \d+ to \d+\)/);
  expect(frame()).toContain(`Next (c): Incident "Level 1 incident", ${next?.minutes} min`);
  await type('c');
  expect(start.mock.calls).toEqual([[next?.id]]);
});

it('tells a beginner why a lab is planned with more time, and shows the states that it reaches', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'new', minutes: 90 });
  const { items } = student.progress.plan();
  const position = items.findIndex(({ kind }) => kind === 'lab');
  const { app, frame, type } = await openHome(student, 80, 24);
  await type(keys.down.repeat(position));
  expect(frame().replace(/\s+/g, ' ')).toContain(
    `more than the target time of ${(items[position]?.minutes ?? 0) / 2} min.`,
  );
  student.attempt(items[position]?.id ?? '', { time: 17_000 });
  app.navigate('home');
  await waitForStableFrame();
  expect(frame()).toMatch(/✓ {2}Lab .* 1 min/);
  app.navigate('summary');
  await waitForStableFrame();
  expect(frame()).toMatch(/ not started → practiced$/m);
});

it('starts an exam with Enter, unless that would discard a lab', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some' });
  const start = vi.spyOn(student.session.exam, 'start').mockImplementation(() => expect.unreachable());
  const { app, frame, type } = await openHome(student, 80, 24);
  await type('\r');
  expect(frame()).toMatch(/It cannot be paused\. +Enter Yes +n No$/);
  await type('\r');
  expect(start).toHaveBeenCalledOnce();
  vi.spyOn(app.session, 'current').mockReturnValue(fakeMachine().session.start('web'));
  await type('\r', '\r');
  expect(frame()).toMatch(/Discard .* y Yes +n No$/);
  expect(start).toHaveBeenCalledOnce();
});

it('shows pages, drills, families and the notes of an exam in Korean, and finds them by those titles', async () => {
  const student = new Student();
  student.takeExam('mock-a');
  const notes = ["The available labs fill only 90 of the exam's 120 minutes."];
  student.store.changeProgress(({ exams }) => void Object.assign(exams[0] ?? {}, { notes }));
  const { frame, type } = await openHome(student, 80, 24, 'ko');
  await type('o', '스태틱');
  expect(frame()).toMatch(/> 스태틱 파드 +kubelet이 파일에서 직접 실행합니다\./);
  await type(keys.escape, 'd', '들여');
  expect(frame()).toContain('들여쓰기 수정');
  await type(keys.escape, keys.escape, 'l', '어드미션');
  expect(frame()).toContain('> 스케줄링과 어드미션');
  await type(keys.escape, keys.escape, 'e', '\x1b[F', '\r', 's');
  expect(frame()).toContain('시험 시간 120분 중 90분 분량뿐입니다.');
});
