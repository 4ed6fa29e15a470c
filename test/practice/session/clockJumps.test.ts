// Tests timers, the study model and exports with a computer's clock that jumps.
import { describe, expect, it } from 'vitest';
import { readDrills } from '#app/content/labs.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { type ExamPlan, type Lab, loadLab } from '#practice/labs/index.ts';
import { createEmptyProgress } from '#practice/progress/index.ts';
import type { AttemptEvent } from '#practice/review/record.ts';
import { computeTimeBreakdown, createAttemptClock } from '#practice/review/time.ts';
import { buildTimeline } from '#practice/review/timeline.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../labs/learner.ts';
import { minute, Student } from '../progress/study/student.ts';

const hour = 60 * minute;
const year = 365 * 24 * hour;

const createLab = (id: string): Lab =>
  loadLab(`labs/storage/${id}`, {
    'lab.yaml': JSON.stringify({
      ...{ id, title: id, domain: 'storage', competency: 'Volumes', difficulty: 2, minutes: 5, profile: 'plain' },
      ...{ task: 'Create the namespace `made`.', hints: ['One.', 'Two.'], explanation: 'It exists.' },
      checks: [
        {
          ...{ id: 'made', kind: 'object', title: 'It exists', weight: 100, resource: 'namespaces', name: 'made' },
          conditions: [{ that: 'true', expect: 'the namespace' }],
        },
      ],
    }),
    'solution.sh': 'kubectl create namespace made',
    'wrong/a.sh': 'true',
    'wrong/b.sh': 'true',
  });
const labs = [createLab('first'), createLab('second')];
const plan: ExamPlan = {
  id: 'short',
  title: 'Short',
  minutes: 30,
  pass: 66,
  tasks: labs.map(({ id, domain, competency }, i) => ({
    n: i + 1,
    lab: id,
    domain,
    competency,
    weight: 50,
    minutes: 15,
  })),
};

function openComputer() {
  const clock = { now: Date.parse('2026-03-02T18:00:00Z') };
  const store = createMemorySessionStore(labs, initialClusterState, () => clock.now, {
    exams: [plan],
    drills: readDrills(),
  });
  const session = new Session(store);
  const solve = () => store.withCluster((cluster) => createLabWorld(cluster).kubectl(['create', 'ns', 'made'], {}));
  /** Moves the clock by each amount in turn, and returns what the timer shows after each. */
  const watch = (read: () => number, ...jumps: number[]): number[] =>
    jumps.map((jump) => {
      clock.now += jump;
      return read();
    });
  return { clock, store, session, solve, watch };
}

describe('a timer continues after the clock is set back', () => {
  const jumps = [10 * minute, -hour, 2 * minute];
  const expected = [10 * minute, 10 * minute, 12 * minute];

  it('in a lab, and the next lab starts at zero', () => {
    const { clock, session, solve, watch } = openComputer();
    for (const { id } of labs) {
      session.start(id);
      session.taskShown();
      expect(watch(() => session.opened().timeUsed, ...jumps)).toEqual(expected);
      solve();
      session.check();
      expect(session.progress.view().attempts[0]).toMatchObject({ lab: id, at: clock.now, time: 12 * minute });
      expect(watch(() => session.opened().timeUsed, -hour, 2 * hour)).toEqual([12 * minute, 12 * minute]);
    }
  });

  it('in a drill', () => {
    const { clock, store, session, watch } = openComputer();
    const at = clock.now;
    session.drills.start('uncordon');
    session.drills.startTimer();
    expect(watch(() => session.drills.view().elapsed, ...jumps)).toEqual(expected);
    session.drills.giveUp();
    expect(store.readProgress().drills).toMatchObject([{ at, time: 12 * minute }]);
  });

  it('in an exam, which ends on time with the state at its deadline', () => {
    const { clock, session, solve, watch } = openComputer();
    session.exam.start('short');
    session.exam.open(1);
    expect(watch(() => session.exam.running().used, ...jumps)).toEqual(expected);
    session.exam.open(2);
    solve();
    expect(watch(() => session.exam.running().remaining, -hour, 18 * minute)).toEqual([18 * minute, 0]);
    session.exam.finish();
    const tasks = [
      { time: 12 * minute, points: 0 },
      { time: 18 * minute, points: 100 },
    ];
    expect(session.exam.reports()).toMatchObject([{ at: clock.now, time: 30 * minute, tasks }]);
  });

  it('in a review', () => {
    const run = (step: string, at: number): AttemptEvent[] => [
      { type: 'start', step, kind: 'command', line: 'ls', at },
      { type: 'end', step, status: 0, at: at + 1000 },
    ];
    const events: AttemptEvent[] = [
      { type: 'enter', at: year },
      ...run('a', year + 5000),
      ...run('b', 0),
      ...run('c', 4000),
    ];
    const timeline = buildTimeline(events, () => true);
    const clock = createAttemptClock(timeline, false);
    expect(timeline.steps.map(({ at }) => clock(at))).toEqual([5000, 6000, 10_000]);
    expect(computeTimeBreakdown(timeline, clock, false)).toMatchObject({ total: 11_000, commands: 3000, other: 8000 });
  });
});

it.each([1, 2, 3, 4, 5, 6])('every export can be imported after any clock jumps (seed %d)', (seed) => {
  const { clock, store, session, solve } = openComputer();
  let draws = 0;
  const draw = (count: number): number => (fnv32(`${seed}/${draws++}/jump`) >>> 8) % count;
  const act = (read: () => number, actions: readonly (() => unknown)[]): void => {
    let used = 0;
    for (const action of actions) {
      clock.now += ([0, 1, 1000, minute, 7 * minute, hour, year][draw(7)] ?? 0) * (draw(2) === 0 ? 1 : -1);
      expect(read()).toBeGreaterThanOrEqual(used);
      used = read();
      action();
      const other = openComputer();
      other.session.progress.imported(session.progress.exported(), 'export.json');
      const { attempts, drills, exams } = other.store.readProgress();
      const saved = store.readProgress();
      const byTime = (a: { at: number; time: number }, b: typeof a): number => a.at - b.at || a.time - b.time;
      // Nothing needed repair, and no date was changed.
      expect([...attempts, ...drills, ...exams].sort(byTime)).toEqual(
        [...saved.attempts, ...saved.drills, ...saved.exams].sort(byTime),
      );
    }
  };
  const { exam, drills } = session;
  const inTime = (action: () => unknown) => () => exam.running().state === 'over' || action();
  session.start('first');
  session.taskShown();
  act(() => session.opened().timeUsed, [() => session.check(), solve, () => session.check(), () => session.check()]);
  drills.start('uncordon');
  act(() => drills.view().elapsed, [() => drills.ran('true'), () => drills.ran('true'), () => drills.stop()]);
  exam.start('short', { practice: true });
  const resume = () => exam.running().state === 'paused' && exam.resume();
  const actions = [inTime(() => exam.open(1)), inTime(() => exam.pause()), resume, inTime(() => exam.open(2))];
  act(() => exam.running().used, [...actions, () => exam.finish()]);
});

describe('import', () => {
  const attempt = { lab: 'first', startedAt: 9, at: 5, points: 100, time: -3_565_547, hints: 0 };
  const record = { best: 100, attempts: 2, checks: 2, hints: 0, solutionSeen: false, fastest: attempt.time };
  const progress = {
    ...createEmptyProgress(),
    labs: { first: record, second: record },
    attempts: [attempt, { ...attempt, startedAt: 20, at: 90, time: 70 }],
    drills: [{ drill: 'dr-uncordon', at: 5, done: true, time: -1, keys: 3 }],
  };
  const file = { 'cka-lab': 'progress', format: 2, checksum: fnv32(JSON.stringify(progress)), progress };

  it('repairs the negative durations of an earlier release, which do not become best times', () => {
    const { session } = openComputer();
    session.progress.imported(JSON.stringify(file), 'old.json');
    const { attempts, bests, drills } = session.progress.view();
    expect(attempts.map(({ at, time }) => [at, time])).toEqual([
      [90, 70],
      [5, 0],
    ]);
    expect(bests).toEqual([
      { lab: 'first', best: 100, fastest: 70 },
      { lab: 'second', best: 100 },
    ]);
    expect(drills.filter(({ done }) => done > 0).map(({ best }) => best)).toEqual([undefined]);
  });

  it('does not take the time of an unsolved attempt as the best time', () => {
    const { session } = openComputer();
    const unsolved = {
      ...progress,
      attempts: [...progress.attempts, { ...attempt, startedAt: 95, at: 99, points: 40, time: 4 }],
    };
    session.progress.imported(
      JSON.stringify({ ...file, checksum: fnv32(JSON.stringify(unsolved)), progress: unsolved }),
      'old.json',
    );
    expect(session.progress.view().bests[0]).toEqual({ lab: 'first', best: 100, fastest: 70 });
  });

  it.each([1, -1])('accepts an export whose keys a formatter has sorted (direction %d)', (direction) => {
    const { session } = openComputer();
    session.progress.imported(JSON.stringify(file), 'old.json');
    const sort = (_: string, value: object) =>
      value.constructor === Object
        ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => direction * a.localeCompare(b)))
        : value;
    const sorted = JSON.stringify(JSON.parse(session.progress.exported()), sort, 4);
    expect(openComputer().session.progress.imported(sorted, 'sorted.json')).toEqual({
      attempts: 2,
      drills: 1,
      exams: 0,
    });
  });

  it('refuses deep nesting', () => {
    const text = `{"cka-lab":"progress","format":2,"progress":{"a":${'['.repeat(9000)}${']'.repeat(9000)}}}`;
    expect(() => openComputer().session.progress.imported(text, 'deep.json')).toThrow(
      'Cannot import deep.json: it exceeds the cka-lab limit of 500 levels of nesting.',
    );
  });
});

describe('a result that is dated in the future', () => {
  it('keeps its date, and affects neither the streak, the mock exams nor the time left today', () => {
    const student = new Student();
    const today = student.now;
    student.now += year;
    student.takeExam('random');
    const dated = student.now;
    student.now = today;
    student.study(2);
    student.progress.setGoal({ examDate: '2026-03-07' });
    const { mockExams, items } = student.progress.plan();
    expect(mockExams.map(({ date }) => date)).toEqual(['2026-03-04']);
    expect(items.filter(({ reason }) => reason === 'done')).toEqual([]);
    expect(student.progress.view()).toMatchObject({ streak: { days: 3 }, exams: [{ at: dated }] });
  });

  it('does not count toward the verdict `ready`', () => {
    const student = new Student();
    for (const { id } of student.store.labs()) student.attempt(id);
    student.takeExam('mock-e');
    expect(student.progress.readiness().verdict).toBe('ready');
    student.now += year;
    student.attempt(student.store.labs()[0]?.id ?? '');
    student.now -= year;
    expect(student.progress.readiness().verdict).toBe('ready');
    student.now -= year;
    expect(student.progress.readiness().verdict).not.toBe('ready');
  });
});
