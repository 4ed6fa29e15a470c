// Tests progress tracking: attempts, due labs, the next suggestion, streaks, and export and import.
import { beforeEach, describe, expect, it } from 'vitest';
import { fnv32 } from '#lib/sim/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import {
  createEmptyProgress,
  type LabAttempt,
  mergeProgress,
  type UserProgress,
  upgradeLegacyProgress,
  validateProgress,
} from '#practice/progress/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../labs/learner.ts';

const day = 24 * 3600_000;
const today = Date.parse('2026-03-10T18:00:00Z');

const labOf = (id: string, domain: Lab['domain'], difficulty: Lab['difficulty'] = 2): Lab =>
  ({
    id,
    title: id,
    domain,
    competency: `Skill of ${domain}`,
    difficulty,
    minutes: 5,
    profile: 'plain',
    task: 'x',
    hints: ['h'],
    prepare: [],
    given: [],
    files: {},
    solution: '',
    wrong: {},
    also: {},
    explanation: 'x',
    checks: [
      {
        id: 'a',
        kind: 'object',
        title: 'A',
        weight: 100,
        resource: 'namespaces',
        name: 'made',
        conditions: [{ that: 'true', expect: 'it' }],
      },
    ],
  }) as unknown as Lab;

const labs = [labOf('ts-1', 'troubleshooting'), labOf('ts-2', 'troubleshooting', 1), labOf('st-1', 'storage')];

let now = today;
let store: MemorySessionStore;
let session: Session;

beforeEach(() => {
  now = today;
  store = createMemorySessionStore(labs, initialClusterState, () => now);
  session = new Session(store);
});

const attempt = (lab: string, daysAgo: number, points = 100, more: Partial<LabAttempt> = {}): LabAttempt => ({
  lab,
  startedAt: today - daysAgo * day - 60_000,
  at: today - daysAgo * day,
  points,
  time: 60_000,
  hints: 0,
  ...more,
});

/** Records the attempts in the progress. */
function recordAttempts(...attempts: LabAttempt[]): void {
  store.changeProgress((draft) => {
    for (const { lab, points } of attempts)
      draft.labs[lab] = {
        best: Math.max(points, draft.labs[lab]?.best ?? 0),
        attempts: 1,
        checks: 1,
        hints: 0,
        solutionSeen: false,
      };
    draft.attempts.push(...attempts);
  });
}

const next = (): string => {
  const { lab, why } = session.progress.next();
  return `${lab.id}: ${why}`;
};

describe('next', () => {
  it.each<[string, LabAttempt[], string]>([
    ['starts with an easy lab in the largest domain', [], 'ts-2: You have not tried this lab yet.'],
    [
      'does not start the day with a repeat while there are new labs',
      [attempt('ts-1', 1, 40)],
      'ts-2: You have not tried this lab yet.',
    ],
    ['moves on to another domain', [attempt('ts-1', 0), attempt('ts-2', 0)], 'st-1: You have not tried this lab yet.'],
    [
      'repeats a lab on the day after its solution was viewed',
      [attempt('ts-1', 1), attempt('ts-2', 1, 100, { helped: true }), attempt('st-1', 1)],
      'ts-2: You solved this lab with the solution yesterday. Now try it on your own.',
    ],
    [
      'repeats a success after weeks',
      [attempt('ts-2', 17), attempt('ts-1', 14), attempt('st-1', 0)],
      'ts-2: You solved this lab 17 days ago, and it is due for review.',
    ],
    [
      'falls back to the lab that is due next',
      [attempt('ts-2', 14), attempt('ts-1', 0), attempt('st-1', 0)],
      'ts-2: No lab on your topics so far is new or due. This one is due next.',
    ],
  ])('%s', (_, attempts, line) => {
    recordAttempts(...attempts);
    expect(next()).toBe(line);
  });
});

it.each<[string, Partial<LabAttempt>]>([
  ['over the target time', { time: 15 * 60_000 }],
  ['with a hint', { hints: 1 }],
])('a lab that was solved %s is due within days', (_, more) => {
  recordAttempts(attempt('ts-1', 3, 100, more), attempt('ts-2', 3));
  expect(session.progress.view().due).toEqual(['ts-1']);
});

it('neither a failed check nor a night away makes a solved lab due sooner, or counts as time', () => {
  recordAttempts(attempt('ts-1', 3, 100, { firstPoints: 60 }), attempt('ts-2', 3, 100, { time: 840 * 60_000 }));
  expect(session.progress.view()).toMatchObject({ due: [], total: { time: 60_000 } });
});

it('solving a lab five times in an hour postpones it by only a day or two', () => {
  recordAttempts(...[4, 3, 2, 1, 0].map((i) => attempt('ts-1', 18 + i / 100)));
  expect(session.progress.view().due).toEqual(['ts-1']);
});

it('the lab list shows which labs are due again', () => {
  recordAttempts(attempt('ts-1', 14), attempt('ts-2', 17), attempt('st-1', 2, 50));
  expect(session.labs().map(({ lab, state }) => `${lab.id} ${state}`)).toEqual([
    'ts-1 solved',
    'ts-2 due',
    'st-1 tried',
  ]);
});

it('records an attempt once, with its score, time, hints and values', () => {
  session.start('ts-1');
  session.taskShown();
  now += 30_000;
  session.check();
  session.hint();
  store.withCluster((cluster) => createLabWorld(cluster).kubectl(['create', 'namespace', 'made'], {}));
  now += 30_000;
  session.check();
  now += 30_000;
  session.check();
  expect(store.readProgress().attempts).toEqual([
    {
      lab: 'ts-1',
      startedAt: today,
      at: today + 60_000,
      points: 100,
      firstPoints: 0,
      time: 60_000,
      hints: 1,
      helpAtSubmission: { hints: 0, solution: false },
      outline: expect.objectContaining({ domain: 'troubleshooting' }),
    },
  ]);
  expect(session.progress.view()).toMatchObject({
    total: { labs: 3, tried: 1, solved: 1, attempts: 1, hints: 1, time: 60_000 },
    streak: { days: 1, longest: 1, today: true },
    bests: [{ lab: 'ts-1', best: 100 }],
  });
  expect(
    session.progress.view().domains.map(({ domain, solved, labs: all, mastery }) => [domain, solved, all, mastery]),
  ).toEqual([
    ['troubleshooting', 1, 2, 35],
    ['cluster-architecture', 0, 0, 0],
    ['services-networking', 0, 0, 0],
    ['workloads-scheduling', 0, 0, 0],
    ['storage', 0, 1, 0],
  ]);
});

it.each([
  [[], { days: 0, longest: 0, today: false }],
  [[0, 1, 2], { days: 3, longest: 3, today: true }],
  [[1, 2], { days: 2, longest: 2, today: false }],
  [[2, 3, 4, 6], { days: 0, longest: 3, today: false }],
])('computes the streak for attempts %j days ago', (days, streak) => {
  recordAttempts(...days.map((ago) => attempt('ts-1', ago)));
  expect(session.progress.view().streak).toEqual(streak);
});

describe('export and import', () => {
  it('round-trips through another computer without losing or duplicating data', () => {
    recordAttempts(attempt('ts-1', 3), attempt('st-1', 2, 50));
    store.changeProgress(
      (draft) => void draft.drills.push({ drill: 'dr-x', at: today, done: true, time: 9000, keys: 30 }),
    );
    const other = createMemorySessionStore(labs, initialClusterState, () => now);
    other.changeProgress((draft) => {
      draft.labs['ts-2'] = { best: 70, attempts: 4, checks: 5, hints: 2, solutionSeen: true };
      draft.attempts.push(attempt('ts-2', 1, 70), attempt('ts-1', 3));
    });
    const there = new Session(other).progress;
    expect(there.imported(session.progress.exported(), 'p.json')).toEqual({ attempts: 1, drills: 1, exams: 0 });
    expect(there.imported(session.progress.exported(), 'p.json')).toEqual({ attempts: 0, drills: 0, exams: 0 });
    expect(session.progress.imported(there.exported(), 'p.json')).toEqual({ attempts: 1, drills: 0, exams: 0 });
    expect(store.readProgress()).toEqual(other.readProgress());
    expect(store.readProgress().attempts.map(({ lab }) => lab)).toEqual(['ts-1', 'st-1', 'ts-2']);
  });

  it('format 9 carries the goal and the first score, and keeps the local choices', () => {
    recordAttempts(attempt('ts-1', 3, 100, { firstPoints: 40 }));
    session.progress.setGoal({ examDate: '2026-04-01', minutes: 30 });
    const other = createMemorySessionStore(labs, initialClusterState, () => now);
    const there = new Session(other).progress;
    there.setGoal({ minutes: 60 });
    expect(JSON.parse(session.progress.exported()).format).toBe(16);
    there.imported(session.progress.exported(), 'p.json');
    expect(other.readProgress()).toEqual({ ...store.readProgress(), goal: { examDate: '2026-04-01', minutes: 60 } });
  });

  it.each([1, 2])(
    'imports format %d, in which an attempt without a first score was solved at the first check',
    (format) => {
      const progress = { labs: {}, attempts: [attempt('ts-1', 0)] };
      const file = { 'cka-lab': 'progress', format, checksum: fnv32(JSON.stringify(progress)), progress };
      expect(session.progress.imported(JSON.stringify(file), 'p.json')).toEqual({ attempts: 1, drills: 0, exams: 0 });
      expect(session.progress.view().domains.map(({ mastery }) => mastery)).toEqual([50, 0, 0, 0, 0]);
      expect(session.progress.readiness().unseen).toEqual({ tasks: 1, average: 100 });
    },
  );

  it('merging is commutative and idempotent', () => {
    const a: UserProgress = {
      ...createEmptyProgress(),
      labs: { x: { best: 40, attempts: 2, checks: 3, hints: 0, solutionSeen: false, fastest: 9 } },
      attempts: [attempt('x', 3, 40), attempt('y', 1, 10)],
    };
    const b: UserProgress = {
      ...createEmptyProgress(),
      labs: { x: { best: 100, attempts: 1, checks: 1, hints: 1, solutionSeen: true } },
      attempts: [attempt('x', 3, 60), attempt('x', 2)],
    };
    expect(mergeProgress(a, b)).toEqual(mergeProgress(b, a));
    expect(mergeProgress(mergeProgress(a, b), b)).toEqual(mergeProgress(a, b));
    expect(mergeProgress(a, b).labs).toEqual({
      x: { best: 100, attempts: 2, checks: 3, hints: 1, solutionSeen: true, fastest: 9 },
    });
  });

  it('counts work from two computers exactly once', () => {
    const record = (hints: number) => ({ best: 100, attempts: 1, checks: 1, hints, solutionSeen: false });
    const a: UserProgress = {
      ...createEmptyProgress(),
      labs: { x: record(1) },
      attempts: [{ ...attempt('x', 3), hints: 1 }],
    };
    const b: UserProgress = {
      ...createEmptyProgress(),
      labs: { x: record(2) },
      attempts: [{ ...attempt('x', 2), hints: 2 }],
    };
    expect(mergeProgress(a, b).labs.x).toEqual({ ...record(3), attempts: 2, checks: 2 });
    expect(mergeProgress(mergeProgress(a, b), b)).toEqual(mergeProgress(a, b));
  });

  it('a drill abandoned on one computer and completed on another counts as done', () => {
    const run = (done: boolean, time: number) => ({ drill: 'dr-x', at: today, done, time, keys: 9 });
    const left: UserProgress = { ...createEmptyProgress(), drills: [run(false, 3000)] };
    const over: UserProgress = { ...createEmptyProgress(), drills: [run(true, 2000)] };
    expect(mergeProgress(left, over).drills).toEqual([run(true, 2000)]);
    expect(mergeProgress(over, left).drills).toEqual([run(true, 2000)]);
  });

  it('rejects data that could not be displayed later', () => {
    const exam = {
      ...{
        exam: 'mock-a',
        title: 'A',
        seed: 1,
        practice: false,
        startedAt: 1,
        at: 2,
        time: 3,
        duration: 4,
        score: 41.5,
        pass: 66,
      },
      tasks: [{}],
    };
    expect(validateProgress({ labs: {}, exams: [{ ...exam, tasks: [] }] })).toBeUndefined();
    expect(validateProgress({ labs: {}, exams: [exam] })).toBe('exams.0.tasks.0: lab is missing');
    expect(validateProgress({ labs: {}, exams: [{ ...exam, score: 'most' }] })).toBe('exams.0.score: must be a number');
  });

  it.each<[string, (text: string) => string, string]>([
    [
      'cut short',
      (text) => text.slice(0, -20),
      'Cannot import p.json: it is not valid JSON. Use a file created by `cka-lab progress export`.',
    ],
    [
      'changed',
      (text) => text.replace('"points": 100', '"points": 99'),
      'Cannot import p.json: the file is corrupted (checksum mismatch).',
    ],
    [
      'of another program',
      () => '{"version": 1}',
      'Cannot import p.json: it was not created by `cka-lab progress export`.',
    ],
    [
      'of a later version',
      (text) => text.replace('"format": 16', '"format": 17'),
      'Cannot import p.json: it was exported by a newer version of cka-lab (format 17; this version supports formats 1 to 16).',
    ],
  ])('rejects a file that was %s with a one-line error', (_, change, line) => {
    recordAttempts(attempt('ts-1', 3));
    const before = store.readProgress();
    expect(() => session.progress.imported(change(session.progress.exported()), 'p.json')).toThrow(line);
    expect(store.readProgress()).toEqual(before);
  });
});

it('loads records from older versions that have no attempts', () => {
  const old = {
    labs: { 'ts-1': { best: 100, attempts: 2, checks: 2, hints: 0, solutionSeen: false, fastest: 60_000 } },
    opened: { lab: 'st-1', hints: 1, before: { objects: {}, files: {} } },
  };
  store.changeProgress(
    (draft) => void Object.assign(draft, upgradeLegacyProgress({ ...draft, ...structuredClone(old) })),
  );
  expect(session.current()).toMatchObject({ lab: { id: 'st-1' }, hintsLeft: 0 });
  expect(session.progress.view().total).toMatchObject({ solved: 1, tried: 1 });
  expect(session.progress.readiness().tasks).toBe(1);
  expect(session.progress.view().due).toEqual(['ts-1']);
  expect(next()).toBe('ts-2: You have not tried this lab yet.');
});
