// Tests exams generated from the user's options: task selection, task count and duration.
import { beforeEach, expect, it } from 'vitest';
import type { ExamDomain, Lab } from '#practice/labs/index.ts';
import type { ExamRecord, LabAttempt, TaskRecord } from '#practice/progress/index.ts';
import { type ExamOptions, Session } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../labs/learner.ts';

const minute = 60_000;
const labOf = (id: string, domain: ExamDomain, competency: string, minutes: number): Lab =>
  ({
    id,
    title: id,
    domain,
    competency,
    difficulty: 2,
    minutes,
    profile: 'standard',
    checks: [],
    hints: [],
    task: 'Do it.',
    prepare: [],
    given: [],
    files: {},
    explanation: '',
    solution: '',
  }) as unknown as Lab;

const labs = [
  ...Array.from({ length: 30 }, (_, i) =>
    labOf(
      `ts-${i}`,
      'troubleshooting',
      i % 2 ? 'Troubleshoot cluster components' : 'Troubleshoot clusters and nodes',
      5 + (i % 5),
    ),
  ),
  ...Array.from({ length: 4 }, (_, i) => labOf(`st-${i}`, 'storage', 'Manage persistent volumes', 4 + i)),
  ...Array.from({ length: 3 }, (_, i) =>
    labOf(`ca-${i}`, 'cluster-architecture', 'Manage role based access control (RBAC)', 6),
  ),
];

const setOffer = 'For new tasks on this topic, run `cka-lab exam start storage`.';

let now: number;
let store: MemorySessionStore;
let session: Session;

beforeEach(() => {
  now = Date.parse('2026-03-02T18:00:00Z');
  store = createMemorySessionStore(labs, initialClusterState, () => now);
  session = new Session(store);
});

/** Returns the task count per domain, the duration in minutes, and the notes. */
function summarizeGeneratedExam(options: ExamOptions): unknown[] {
  const { tasks, duration, notes } = session.exam.start('random', { seed: 5, ...options });
  expect(tasks.reduce((sum, { weight }) => sum + weight, 0)).toBe(100);
  expect(new Set(tasks.map(({ lab }) => lab.id)).size).toBe(tasks.length);
  session.exam.finish();
  const count = (domain: ExamDomain): number => tasks.filter(({ lab }) => lab.domain === domain).length;
  return [count('troubleshooting'), count('cluster-architecture'), count('storage'), duration / minute, ...notes];
}

it.each<[string, ExamOptions, unknown[]]>([
  [
    'a domain, whole: as many tasks as there are labs, at the pace of the real exam',
    { domain: ['storage'] },
    [0, 0, 4, 24],
  ],
  ['a domain with more labs than fit into an exam', { domain: ['troubleshooting'] }, [16, 0, 0, 120]],
  ['several, each with its share', { domain: ['storage', 'troubleshooting'], minutes: 60 }, [6, 0, 3, 60]],
  ['a competency by a word of its name', { competency: ['rbac'] }, [0, 3, 0, 19]],
  ['what is chosen together is drawn from together', { competency: ['rbac'], domain: ['storage'] }, [0, 3, 4, 43]],
  ['so many tasks', { domain: ['storage'], tasks: 2 }, [0, 0, 2, 10]],
  [
    'more tasks than there are',
    { domain: ['storage'], tasks: 9 },
    [0, 0, 4, 24, 'You requested 9 tasks, but only 4 labs match your selection.', setOffer],
  ],
  [
    'more minutes than there are labs for',
    { domain: ['storage'], minutes: 90 },
    [0, 0, 4, 24, 'You requested 90 minutes, but the matching labs fill only 24.', setOffer],
  ],
  ['a short one of everything', { minutes: 30 }, [1, 2, 1, 30]],
])('%s', (_, options, expected) => expect(summarizeGeneratedExam(options)).toEqual(expected));

it.each<[string, ExamOptions, string]>([
  [
    'random',
    { domain: ['storge'] },
    'Unknown domain "storge". Did you mean storage? The domains are cluster-architecture, workloads-scheduling, services-networking, storage and troubleshooting.',
  ],
  [
    'random',
    { competency: ['helm'] },
    'No competency matches "helm". Run `cka-lab progress --json` to list the competencies.',
  ],
  [
    'random',
    { domain: ['storage'], minutes: 3 },
    'No matching lab fits in 3 minutes. The shortest needs a time limit of 5 minutes.',
  ],
  ['random', { tasks: 0 }, 'An exam must have at least one task.'],
  ['random', { failed: true }, 'You have no failed labs to retry.'],
  ['random', { failed: true, domain: ['storage'] }, 'You have no failed labs in Storage to retry.'],
])('%s with %o: %s', (id, options, message) => {
  expect(() => session.exam.start(id, options)).toThrow(message);
  expect(session.exam.isRunning).toBe(false);
});

const attempt = (lab: string, at: number, points: number): LabAttempt => ({
  lab,
  startedAt: at,
  at,
  points,
  time: 1,
  hints: 0,
});
const task = (lab: string, weight: number, points: number, opened = true): TaskRecord =>
  ({ lab, weight, points, opened }) as TaskRecord;
const exam = (at: number, tasks: TaskRecord[]): ExamRecord => ({
  exam: 'mock-x',
  title: 'X',
  seed: 0,
  practice: false,
  startedAt: at,
  at,
  time: 0,
  duration: 120 * minute,
  score: 0,
  pass: 66,
  tasks,
});

it("orders failed labs by points lost, using each lab's latest standalone or exam result", () => {
  store.changeProgress((draft) => {
    draft.attempts.push(
      attempt('st-3', 1, 0),
      attempt('ts-1', 2, 100),
      attempt('ts-2', 9, 100),
      attempt('ts-3', 1, 100),
      attempt('st-0', 3, 50),
    );
    draft.exams.push(
      exam(5, [
        task('ts-0', 9, 0),
        task('ts-1', 8, 50),
        task('ts-2', 8, 0),
        task('ts-3', 6, 0, false),
        task('ts-4', 3, 0, false),
        task('ts-5', 7, 100),
        task('gone', 9, 0),
      ]),
    );
  });
  const { tasks, title } = session.exam.start('random', { failed: true, seed: 1 });
  expect([title, tasks.map(({ lab }) => lab.id)]).toEqual([
    'Custom exam: failed labs (seed 1)',
    ['ts-0', 'st-3', 'ts-1', 'ts-4', 'st-0'],
  ]);
});

it('mixes the domains of a random exam, in the same order for the same seed', () => {
  const draw = (): string[] => session.exam.drawn('random', 5, {}).tasks.map(({ domain }) => domain);
  const changes = draw().filter((domain, i, all) => i > 0 && domain !== all[i - 1]);
  expect(changes.length).toBeGreaterThan(2 * new Set(draw()).size);
  expect(draw()).toEqual(draw());
});

it('a short exam does not start with a time warning', () => {
  const warnings = [0, 10, 15].map((minutes) => {
    now += minutes * minute;
    const { warning } = session.exam.isRunning
      ? session.exam.running()
      : session.exam.start('random', { domain: ['storage'] });
    session.exam.warningSeen();
    return warning;
  });
  expect(warnings).toEqual([undefined, 15, undefined]);
});

it('a custom exam does not count as an attempt at the full exam', () => {
  session.exam.start('random', { tasks: 1 });
  session.exam.finish();
  expect(session.exam.offers().at(-1)).toMatchObject({ id: 'random', attempts: 0 });
});

it('falls back to a known lab if no new one fits in the time limit', () => {
  store.changeProgress((draft) => void draft.attempts.push(attempt('st-0', now - minute, 100)));
  const { tasks, duration, notes } = session.exam.start('random', { domain: ['storage'], minutes: 5 });
  expect([tasks.map(({ lab }) => lab.id), duration / minute, notes]).toEqual([
    ['st-0'],
    5,
    ["The available labs fill only 4 of the exam's 5 minutes."],
  ]);
});
