// Fake exams, drills and progress with canned data, for screen tests.

import type { Lab } from '#practice/labs/index.ts';
import {
  type DrillRunner,
  type DrillSummary,
  type DrillView,
  type ExamReport,
  type ExamRunner,
  type ExamTask,
  type ExamView,
  type ProgressTracker,
  type ProgressView,
  Session,
  type TaskReport,
} from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { SessionError } from '#practice/session/sessionStore.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';

const minute = 60_000;
const deploymentDocs = {
  title: 'Deployments',
  url: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/',
};

/** A 120-minute exam with three tasks. The second task needs another node. */
export function fakeExam(labs: readonly Lab[], now: () => number): ExamRunner {
  let startedAt: number | undefined;
  let current: number | undefined;
  let pausedAt: number | undefined;
  let seen = Number.POSITIVE_INFINITY;
  const marks = new Map<string, boolean>();
  let notes = '';
  const task = (lab: Lab, index: number): ExamTask => {
    const n = index + 1;
    const state = current === n ? 'current' : marks.get(`opened ${n}`) ? 'opened' : 'new';
    return {
      n,
      lab: { ...lab, docs: [deploymentDocs], ...(n === 2 ? { hosts: ['cka5242-node01'] } : {}) },
      weight: 40 - n * 5,
      minutes: lab.minutes,
      state,
      flagged: marks.get(`flag ${n}`) ?? false,
      answered: marks.get(`done ${n}`) ?? false,
      time: state === 'new' ? 0 : n * 65_000,
      directory: '/work',
      hosts: [`cka524${n}`],
    };
  };
  const used = (): number => (pausedAt ?? now()) - (startedAt as number);
  const running = (): ExamView => {
    const remaining = Math.max(0, 120 * minute - used());
    const warning = [5, 15, 30].find((minutes) => remaining <= minutes * minute && minutes < seen);
    return {
      ...{
        exam: 'mock-a',
        title: 'Mock exam A: everything',
        seed: 1,
        practice: true,
        state: remaining === 0 ? 'over' : pausedAt === undefined ? 'running' : 'paused',
      },
      ...{
        duration: 120 * minute,
        used: used(),
        remaining,
        ...(warning === undefined ? {} : { warning }),
        tasks: labs.map(task),
        ...(current === undefined ? {} : { current }),
      },
      notes: ['Task 3: "A role" replaces ca-install-addon, which is not available.'],
    };
  };
  const turn = (mark: string, n: number): ExamTask => {
    marks.set(mark, !marks.get(mark));
    return running().tasks[n - 1] as ExamTask;
  };
  const fake: Partial<ExamRunner> = {
    recordPages: () => {},
    offers: () => [
      { id: 'mock-a', title: 'Mock exam A: everything', minutes: 120, tasks: 3, there: 2, attempts: 1, best: 58.5 },
      { id: 'random', title: 'Random exam, balanced by domain and difficulty', minutes: 120, attempts: 0 },
    ],
    reports: () => [],
    preview: () => ({ notes: [], caveat: undefined }),
    drawn: (_, __, { domain = [], failed, minutes = 120 }) => {
      if (failed) throw new SessionError('You have no failed labs to retry.');
      const tasks = labs.filter((lab) => domain.length === 0 || domain.includes(lab.domain));
      return {
        id: 'random',
        title: 'Custom exam',
        minutes,
        pass: 66,
        tasks: tasks.map(({ id, ...lab }, i) => ({ ...lab, n: i + 1, lab: id, weight: 1 })),
        notes: [],
      };
    },
    view: () => (startedAt === undefined ? undefined : running()),
    running,
    start: () => {
      startedAt = now();
      return running();
    },
    open: (n) => {
      current = n;
      marks.set(`opened ${n}`, true);
      return running().tasks[n - 1] as ExamTask;
    },
    display: (n) => void fake.open?.(n),
    terminal: { id: 'exam', isShared: true } as ExamRunner['terminal'],
    takeWrongHostWarning: () => undefined,
    notepad: () => notes,
    saveNotepad: (text) => {
      notes = text;
    },
    flag: (n) => turn(`flag ${n}`, n),
    markDone: (n) => turn(`done ${n}`, n),
    pause: () => {
      pausedAt = now();
      return running();
    },
    resume: () => {
      startedAt = (startedAt as number) + now() - (pausedAt as number);
      pausedAt = undefined;
      return running();
    },
    warningSeen: () => {
      seen = running().warning ?? seen;
    },
    listAttempted: () => [1],
    *finishing() {
      yield { n: 1, of: 3 };
      startedAt = undefined;
      return reportOf(labs);
    },
  };
  return Object.defineProperty(fake, 'isRunning', { get: () => startedAt !== undefined }) as ExamRunner;
}

function reportOf(labs: readonly Lab[]): ExamReport {
  const tasks = labs.map(({ id, title, domain, competency, minutes, explanation, solution }, index): TaskReport => {
    const points = [100, 60, 0][index] as number;
    const weight = 35 - index * 5;
    const results = [
      {
        id: 'there',
        kind: 'object',
        title: 'It is there',
        weight: 60,
        points: Math.min(60, points),
        passed: points >= 60,
        findings: points >= 60 ? [] : [{ expected: 'a Deployment', found: 'none' }],
      },
      {
        id: 'two',
        kind: 'object',
        title: 'It has two replicas',
        weight: 40,
        points: Math.max(0, points - 60),
        passed: points === 100,
        findings: points === 100 ? [] : [{ expected: 'spec.replicas: 2', found: '1' }],
      },
    ];
    return {
      n: index + 1,
      repaired: false,
      lab: id,
      title,
      domain,
      competency,
      weight,
      minutes,
      time: 65_000 * (index + 1),
      opened: index < 2,
      attempted: index < 2,
      flagged: index === 1,
      answered: index === 0,
      seen: false,
      pages: [],
      points,
      results,
      earned: (weight * points) / 100,
      explanation,
      solution,
    };
  });
  return {
    unseen: { tasks: tasks.length, score: 0 },
    ...{
      number: 2,
      exam: 'mock-a',
      title: 'Mock exam A: everything',
      seed: 1,
      practice: true,
      startedAt: 0,
      at: 3600_000,
      time: 62 * minute,
      duration: 120 * minute,
      score: 58.9,
      pass: 66,
      passed: false,
      tasks,
    },
    domains: tasks.map(({ competency, domain, earned, weight, points }) => ({
      name: competency,
      domain,
      earned,
      weight,
      percent: points,
    })),
    competencies: tasks.map(({ competency, domain, earned, weight, points }) => ({
      name: competency,
      domain,
      earned,
      weight,
      percent: points,
    })),
    ...{
      earlier: [{ exam: 'mock-a', at: 0, score: 50, passed: false, practice: false, time: 120 * minute }],
      change: 8.9,
    },
    ...{
      advice: ['You averaged 1:05 per point. To earn 66 points in 120 minutes, you need to average 1:49 or less.'],
      adviceCauses: [{ kind: 'pace', average: '1:05', needed: '1:49', pass: 66, minutes: 120 }],
      again: ['role', 'claim'],
    },
    faults: [
      {
        fault: 'namespace',
        text: 'An object was created in the wrong namespace (task 2, and once in earlier attempts). Copy it from the `task`.',
        tasks: [2],
        before: 1,
      },
    ],
    next: [
      {
        kind: 'lab',
        id: 'role',
        title: 'A role',
        why: '12 of 30 points lost',
        cause: { kind: 'lost-points', lost: 12, weight: 30 },
      },
      {
        kind: 'drill',
        id: 'dr-2',
        title: 'Scale the Deployment `arcade` to 5.',
        why: 'related to task 2',
        cause: { kind: 'related', n: 2 },
      },
    ],
  };
}

/** Two drills, and a round that stays at its first drill. drills.proof.tsx tests the drill screens with a real runner. */
export function fakeDrills(): DrillRunner {
  const goals = ['Start the pod `buoy` with the image `nginx:1.29`.', 'Scale the Deployment `arcade` to 5.'];
  const offers = goals.map(
    (goal, index): DrillSummary => ({
      id: `dr-${index + 1}`,
      group: index === 0 ? 'pods' : 'deployments',
      title: index === 0 ? 'run' : 'scale',
      goal,
      solution: [],
      par: 15,
      runs: index,
      done: index,
      missed: false,
      isDue: index === 1,
      ...(index === 1 ? { best: 20_000 } : {}),
    }),
  );
  const view: DrillView = {
    ...(offers[0] as DrillSummary),
    phase: 'solving',
    isRepeat: false,
    isPracticed: false,
    hasHint: true,
    n: 1,
    of: 2,
    elapsed: 0,
    missing: [],
  };
  const round = {
    name: 'pods',
    title: 'Pods',
    results: [],
    totals: { attempted: 0, done: 0, inPar: 0 },
    earlier: [],
    missed: [],
    unplayed: 0,
  };
  const fake: Partial<DrillRunner> = {
    needsRestore: () => false,
    readSprintRecord: () => null,
    offers: () => offers,
    start: () => view,
    nextStarts: () => [],
    holdTimer: () => {},
    view: () => view,
    startTimer: () => {},
    summary: () => round,
    stop: () => round,
  };
  return fake as DrillRunner;
}

export function fakeProgress(labs: readonly Lab[]): ProgressTracker {
  const tally = { labs: 1, tried: 1, solved: 1, mastery: 70, attempts: 2, hints: 1, time: 9 * minute };
  const view = (): ProgressView => ({
    total: { ...tally, labs: 3, mastery: 40 },
    domains: labs.map(({ domain, title, competency }) => ({
      domain,
      title,
      weight: 30,
      ...tally,
      competencies: [{ competency, ...tally }],
    })),
    streak: { days: 3, longest: 8, today: true },
    bests: [{ lab: 'web', best: 100, fastest: 125_000 }],
    attempts: [{ lab: 'web', startedAt: 0, at: 0, points: 100, time: 125_000, hints: 1 }],
    exams: [],
    sprints: { count: 0, record: null },
    accuracy: { right: 0, of: 0 },
    incidents: { tried: 0, solved: 0 },
    drills: [{ drill: 'dr-2', par: 15, runs: 1, done: 1, best: 20_000 }],
    due: ['claim'],
    slips: [],
    losses: [],
    next: {
      lab: labs[1] as Lab,
      reason: 'new',
      cause: { kind: 'new-lab', domain: 'storage', weight: 10 },
      why: 'Storage is 10% of the exam. You have not tried this lab yet.',
    },
  });
  // home.proof.tsx tests readiness and today's list with a real tracker.
  const unused = new Session(createMemorySessionStore([], initialClusterState, () => 0)).progress;
  const fake = {
    view,
    next: () => view().next,
    plan: () => ({ ...unused.plan(), next: view().next }),
    readiness: () => unused.readiness(),
    overview: () => unused.overview(),
    tomorrow: () => unused.tomorrow(),
    snapshot: () => unused.snapshot(),
    changesOf: unused.changesOf.bind(unused),
    countTutorials: () => ({ count: 4, skipped: 0, total: 13 }),
    slipsOfOpenLab: () => unused.slipsOfOpenLab(),
    slipsOfExam: (at: number) => unused.slipsOfExam(at),
    findLessonAfter: () => undefined,
    findTutorialToReread: () => undefined,
    findTaskBehindLesson: () => undefined,
    isNewUser: false,
  };
  return fake as Partial<ProgressTracker> as ProgressTracker;
}
