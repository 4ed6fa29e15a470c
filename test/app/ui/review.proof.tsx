// Tests full frames of the commands in a result, and the output of `cka-lab review`.
import { expect, it, vi } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatReview, reviewJson } from '#app/cli/text/reviewText.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { renderHeadline, renderSummary } from '#app/ui/text/review.ts';
import type { CountedSlip } from '#practice/progress/study/index.ts';
import type { AttemptReview, ReviewedCommand } from '#practice/session/review/index.ts';
import { keys, openTestApp, sizes, waitForStableFrame } from './window.tsx';

const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: offers\n';

const commands: (Partial<ReviewedCommand> & { line: string })[] = [
  { line: 'k get deploy web', status: 1 },
  { line: 'k get deploy web -n shop' },
  { line: 'vim web.yaml', duration: 50_000 },
  { line: '/home/candidate/web.yaml', kind: 'save', status: null, duration: null, changed: true },
  { line: 'k apply -f web.yaml', changed: true, points: 70, passed: ['replicas'] },
  { line: 'echo "\x1b[2J\x9b" <<EOF\ntext\nEOF', points: 70 },
  { line: 'kubectl apply -f -', host: null, points: 70, inputs: [{ name: '-', text: manifest }] },
  { line: 'k delete svc web -n shop', changed: true, points: 50, broke: ['service'] },
];

const review: AttemptReview = {
  ...{ id: 7, lab: 'web', title: 'A web server', startedAt: 0, inProgress: false, canRetry: true, points: 50 },
  startPoints: 0,
  commands: commands.map((command, i) => ({
    ...{ number: i + 1, kind: 'command', host: 'base', at: 10_000 + i * 40_000, duration: 100, status: 0, points: 0 },
    ...{ changed: false, continued: false, passed: [], broke: [], inputs: [], ...command },
  })),
  checks: [
    { id: 'replicas', title: 'It has two replicas', weight: 50, outcome: 'passed', command: 5, findings: [] },
    {
      ...{ id: 'image', title: 'It runs nginx:1.29', weight: 30, outcome: 'never reached', command: null },
      findings: [{ expected: 'nginx:1.29', found: 'nginx:1.27' }],
    },
    {
      ...{ id: 'service', title: 'The Service is unchanged', weight: 20, outcome: 'broken', command: 8 },
      findings: [{ expected: 'Service web in namespace shop', found: 'it was deleted' }],
    },
  ],
  requests: [
    { kind: 'hint', at: 60_000, command: 2 },
    { kind: 'check', at: 180_000, command: 5 },
  ],
  number: 2,
  slips: [{ kind: 'namespace', command: 1, message: 'It failed, and then worked in namespace shop.' }],
  shorter: [{ command: 5, line: 'k scale deploy web --replicas=2 -n shop', drill: 'dr-scale' }],
  time: {
    ...{ total: 290_000, target: 300_000, editor: 50_000, docs: 30_000, commands: 2000, other: 208_000 },
    longestPause: { duration: 39_000, before: 8 },
  },
  faults: [
    {
      ...{ fault: 'scaled-to-zero', timeToRepair: 120_000 },
      ...{ evidence: { command: 2, at: 50_000 }, repair: { command: 5, at: 170_000 } },
    },
  ],
  solution:
    '#!/bin/bash\nkubectl scale deployment web -n shop --replicas=2\nkubectl set image deployment web -n shop web=nginx:1.29\n',
  notices: [],
  commonMistakes: [],
  otherSolutions: [],
};

function openApp(columns: number, rows: number, language = 'en') {
  const window = openTestApp(columns, rows, { translations: loadTranslations(language) });
  const { session } = window.deps;
  const retry = vi.fn(() => void session.start('web'));
  const findExamTask = vi.fn((_: number, task: number) => (task === 2 ? 7 : undefined));
  const recordDocsVisit = vi.fn();
  Object.assign(session.reviews, {
    ...{ retry, findExamTask, recordDocsVisit, findCurrent: () => 7 },
    open: () => ({ read: () => review, nextJob: () => undefined }),
  });
  const openLab = (): void => {
    session.start('web');
    window.app.work('lab', 'web');
  };
  return { ...window, retry, recordDocsVisit, openLab };
}

it.each(sizes)('lists the commands in the result, and retries from one, at %dx%d', async (columns, rows) => {
  const { frame, type, openLab, retry } = openApp(columns, rows);
  openLab();
  await type(keys.menu, 'u');
  expect(frame()).toMatchSnapshot('result');
  await type('\t');
  expect(frame()).toMatchSnapshot('commands');
  await type('k', '\r');
  expect(frame()).toMatchSnapshot('one command');
  await type('r');
  expect(frame()).toContain('Restart "A web server" and discard your work?');
  await type('y');
  expect(retry.mock.calls).toEqual([[7, 7, expect.stringContaining('have already run')]]);
  expect(frame()).toMatch(/^ LAB {2}A web server/);
});

it('fills in the points while the user reads, and runs a job itself if it fails in the background', async () => {
  const { frame, type, openLab, deps } = openApp(80, 24);
  const ungraded = review.commands.map((command) => ({ ...command, points: null, passed: [], broke: [] }));
  const stages: AttemptReview[] = [
    { ...review, points: null, commands: ungraded, slips: [], grading: { n: 1, of: 2 } },
    { ...review, commands: ungraded, slips: [], grading: { n: 2, of: 2 } },
    review,
  ];
  const run = vi.fn(() => ({}));
  const staged = { read: () => stages[0], nextJob: () => stages[1] && {}, run, accept: () => stages.shift() };
  const jobs: { resolve(result: object): void; reject(): void }[] = [];
  Object.assign(deps.session.reviews, { open: () => staged });
  deps.background.runReviewJob = () => new Promise((resolve, reject) => jobs.push({ resolve, reject }));
  openLab();
  await type(keys.menu, 'u', '\t');
  expect(frame()).not.toContain('+70');
  jobs[0]?.resolve({});
  await waitForStableFrame();
  expect(run).not.toHaveBeenCalled();
  jobs[1]?.reject();
  await waitForStableFrame();
  expect(run).toHaveBeenCalledOnce();
  expect(frame()).toMatch(/k apply -f web.yaml +\+70\n.*▌ 4:50 +k delete svc web -n shop +-20\n/s);
});

const solved: AttemptReview = {
  ...review,
  commands: [
    { line: 'k create cm offers', changed: true },
    { line: 'clear' },
    { line: 'k edit deploy web -n shop', duration: 60_000 },
    { line: '/tmp/edit.yaml', kind: 'save', status: null, duration: null, changed: true, points: 30 } as const,
    { line: 'k edit deploy web -n shop', continued: true, changed: true, points: 100 },
    { line: 'exit', points: 100 },
    { line: 'k get deploy web', status: 1, points: 100 },
  ].map((command, i) => ({ ...review.commands[1]!, number: i + 1, at: i * 20_000, ...command })),
  slips: [
    { kind: 'namespace', command: 1, message: 'ConfigMap offers is in namespace default.' },
    { kind: 'namespace', command: 7, message: 'It failed, and then worked in namespace shop.' },
  ],
  shorter: [],
  checks: [],
};

async function solve(kind: 'practice' | 'test', made: CountedSlip[], lab?: { id: string; title: string }) {
  const window = openApp(80, 24);
  const { session } = window.deps;
  const staged = { read: () => solved, nextJob: () => undefined };
  Object.assign(session.reviews, { open: () => staged });
  session.progress.slipsOfOpenLab = () => ({ made, cleared: [] });
  session.start('web');
  const open = session.opened();
  const results = session.check().results.map((result) => ({ ...result, passed: true, findings: [] }));
  session.check = () => Object.assign(open, { solved: true }) && { points: 100, passed: true, results };
  session.submit = () => ({ ...session.check(), open });
  session.progress.changesOf = () => ({ skills: [], wonBack: 0 });
  session.progress.describeTest = () => ({ isEvidence: true });
  Object.assign(open, { lab: { ...open.lab, ...lab } }, kind === 'test' && { kind });
  window.app.work('lab', open.lab.id);
  await window.type('ls\r');

  const header = window.frame().split('\n')[0];
  await window.type(keys.f2, ...(kind === 'test' ? ['\r'] : []));
  return { ...window, header };
}

it('shows the commands of a solved lab instead of its task, and the slip that its review has found', async () => {
  const { frame, type } = await solve('practice', [
    { kind: 'namespace', command: 'k create cm offers', points: 0, count: 1 },
  ]);
  expect(frame()).toMatchSnapshot('result');
  await type('\t');
  expect(frame()).toMatchSnapshot('all commands');
});

it('keeps the task of a solved test, and the note on a slip that nothing else names', async () => {
  expect((await solve('test', [])).frame()).toMatchSnapshot();
});

it('leaves the number out of the title of an incident', async () => {
  const title = 'Incident 755414, easy level: The cluster cannot be managed';
  const { header, frame } = await solve('practice', [], { id: 'incident-1-755414', title });
  expect(header).toMatch(/^ LAB {2}The cluster cannot be managed /);
  expect(frame().split('\n')[0]).toBe(' LAB  The cluster cannot be managed');
});

it('has a Korean footer and menu', async () => {
  const { frame, type, openLab } = openApp(80, 24, 'ko');
  openLab();
  await type(keys.menu, 'u');
  expect(frame()).toMatchSnapshot('commands');
  await type(keys.menu);
  expect(frame()).toMatchSnapshot('menu');
});

it('opens from a task of an exam report, and returns to the report', { tags: ['nightly'] }, async () => {
  const { app, frame, type } = openApp(80, 24);
  app.navigate('exams');
  await type('\r', 'y', keys.menu, 'x', 'y');
  const report = frame();
  await type(keys.right);
  expect(frame()).toMatchSnapshot();
  await type(keys.left);
  expect(frame()).toBe(report);
  await type(keys.down, keys.down, keys.right);
  expect(frame()).not.toContain('Your commands');
});

it('records the time in the documentation only on top of a task', async () => {
  const { type, openLab, deps, recordDocsVisit } = openApp(80, 24);
  await type(keys.f8, keys.f8);
  openLab();
  deps.clock.now = 5000;
  await type(keys.f8, keys.f8);
  expect(recordDocsVisit.mock.calls).toEqual([[5000]]);
});

it('prints the review without control characters', () => {
  const text = formatReview(review, { theme: plainTheme, width: 100 });
  expect(text.replace(/`.* review 7/g, '`cka-lab review 7')).toMatchSnapshot();
  expect(reviewJson(review)).not.toMatch(/[\x1b\x9b]/);
  expect(JSON.parse(reviewJson(review))).toEqual({
    ...review,
    faults: review.faults.map((fault) => ({ ...fault, chain: null })),
    chain: null,
    diagnosis: null,
    exam: null,
    retryOf: null,
    sideEffects: [],
  });
});

it('translates the slips, the notices and the faults', () => {
  const style = { theme: plainTheme, width: 200, translations: loadTranslations('ko') };
  const noted = { ...review, notices: ['The record is incomplete, so some commands may be missing.'] };
  const text = [...renderHeadline(noted, style), ...renderSummary(noted, style)].join('\n');
  expect(text).toContain('기록이 완전하지 않아');
  expect(text).toContain('명령 1: 잘못된 네임스페이스. 실패한 뒤 shop 네임스페이스에서 성공했습니다.');
  expect(text).toContain('디플로이먼트의 레플리카가 0개임: ');
});
