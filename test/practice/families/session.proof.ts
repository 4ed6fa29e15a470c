// Tests generated tasks as a user meets them: the choice of a new task, saving, review, and the generated exam.

import { describe, expect, it } from 'vitest';
import { readIncidentCatalog, readPages, readSkills } from '#app/content/labs.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { findGoal } from '#practice/families/goalSeeds.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { generateTask, outlineGeneratedTask, pickGeneratedTask } from '#practice/families/index.ts';
import { domainWeights, explainLab, parseIncidentId } from '#practice/labs/index.ts';
import { ensureLabRecord } from '#practice/progress/index.ts';
import { StudyModel } from '#practice/progress/study/index.ts';
import { DocsCatalog } from '#practice/session/docsCatalog.ts';
import { planExam } from '#practice/session/exams/plan.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { Computer } from '../../app/ui/simulatedUser/computer.ts';
import { initialClusterState } from '../labs/learner.ts';
import { Candidate } from '../session/exams/candidate.ts';
import { sumNominalMinutes } from './seeds.ts';

const family = 'gen-network-policy';
const now = Date.parse('2026-03-02T18:00:00Z');

const createStore = () =>
  createMemorySessionStore([], initialClusterState, () => now, { incidents: readIncidentCatalog() });

function outlineOf(id: string) {
  const options = parseGeneratedId(id);
  if (!options) throw new Error(`${id} is not the ID of a generated task`);
  return outlineGeneratedTask(options);
}

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);

it.each([family, `${family}-4-1`, `${family}-2-01`, `${family}-2-1234567890`, 'gen-unknown-2-1', 'incident-2-1'])(
  '%s is not the ID of a generated task',
  (id) => expect(parseGeneratedId(id)).toBeUndefined(),
);

it('finds a task for every skill of a family, and none for other skills', () => {
  const pick = (skill: string) => pickGeneratedTask({ skill, level: 2, seed: 999_999_999, seenShapes: [] });
  for (const skill of listTaskFamilies().flatMap(({ skills }) => skills)) {
    const options = pick(skill);
    expect(options && outlineGeneratedTask(options).skills).toContain(skill);
  }
  expect(pick('juggling')).toBeUndefined();
});

it.each(['rbac', 'kustomize', 'volumes', 'pod-security', 'jobs'])('relates a task on %s to its pages', (skill) => {
  const options = pickGeneratedTask({ skill, level: 2, seed: 1, seenShapes: [] });
  const pages = options ? new DocsCatalog({ pages: readPages }).for(generateTask(options)) : [];
  expect(pages).not.toEqual([]);
  for (const page of pages) expect(page.skills).toContain(skill);
});

it('avoids the shapes that the user has met, unless a seed is given', () => {
  const store = createStore();
  const { generated } = new Session(store);
  const shapes = Array.from({ length: 20 }, () => {
    const lab = generated.pick(family);
    store.changeProgress((draft) => void ensureLabRecord(draft, lab));
    return outlineOf(lab).shape;
  });
  expect(new Set(shapes).size).toBe(20);
  const seed = now % 1_000_000;
  expect(generated.pick(family, 2, seed)).toBe(`${family}-2-${seed}`);
});

it.each(listTaskFamilies())('gives every goal of $id before it repeats one', ({ id, goals }) => {
  const store = createStore();
  const { generated } = new Session(store);
  const drawn = [...goals, ...goals].map(() => {
    const lab = generated.pick(id);
    store.changeProgress((draft) => void ensureLabRecord(draft, lab));
    return outlineOf(lab).goal;
  });
  const all = goals.map((goal) => goal.id).sort();
  expect([drawn.slice(0, goals.length).sort(), drawn.slice(goals.length).sort()]).toEqual([all, all]);
});

it('keeps the skills and the time of a saved result whose seed now draws another task', () => {
  const store = createStore();
  const session = new Session(store);
  const then = 'gen-storage-1-1';
  const today = 'gen-rbac-3-1';
  session.start(then);
  store.withCluster((cluster) => runScript(cluster, session.solution().script));
  session.check();
  const saved = JSON.parse(JSON.stringify(store.readProgress()).replaceAll(then, today));
  const later = createStore();
  later.changeProgress((draft) => void Object.assign(draft, saved));
  const { skills, minutes, title, domain } = outlineOf(then);
  expect(new StudyModel(later).history.results).toMatchObject([
    { points: 100, lab: { id: today, skills, minutes, title, domain } },
  ]);
});

it('explains a hint only to a user who has not read it', () => {
  const { lab } = new Session(createStore()).start(`${family}-2-5`);
  const last = lab.hints.at(-1) ?? '';
  const repeating = { ...lab, explanation: `${last}\n\n${lab.explanation}` };
  expect(explainLab(repeating)).toContain(last);
  expect(explainLab(repeating, lab.hints)).not.toContain(last);
});

it('keeps an open task as it was saved, and counts it when it is solved', () => {
  const store = createStore();
  const session = new Session(store);
  const { lab } = session.start(`${family}-2-5`);
  expect(session.check().points).toBe(0);
  store.saveLabs([{ ...generateTask({ family, level: 2, seed: 5 }), title: 'From an earlier version' }]);
  expect(session.reset().lab).toEqual({ ...lab, title: 'From an earlier version' });
  store.withCluster((cluster) => runScript(cluster, session.solution().script));
  expect(session.check().points).toBe(100);
  expect(store.readProgress().attempts.at(-1)?.shape).toBe(outlineOf(lab.id).shape);
  expect(session.generated.families().find(({ id }) => id === family)).toMatchObject({ tried: 1, solved: 1 });
});

it('can test every skill with a family or an incident', () => {
  const tested = [...listTaskFamilies(), ...readIncidentCatalog().faults].flatMap(
    ({ skills }): readonly string[] => skills,
  );
  const missing = readSkills().flatMap(({ id }) => (tested.includes(id) ? [] : id));
  expect(missing).toEqual([]);
});

describe('the generated exam', () => {
  const plan = (seed: number, minutes?: number) =>
    planExam(createStore(), 'generated', seed, minutes === undefined ? {} : { minutes });

  it.each([1, 2, 3])('has 20 tasks of every family and level, with the weights of the curriculum (seed %i)', (seed) => {
    const { tasks, part } = plan(seed);
    const ids = tasks.map(({ lab }) => lab);
    const drawn = ids.map((id) => parseGeneratedId(id) ?? parseIncidentId(id));
    expect(new Set(ids).size).toBe(20);
    expect(new Set(drawn.map((options) => options?.level))).toEqual(new Set([1, 2, 3]));
    expect(new Set(ids.map((id) => parseGeneratedId(id)?.family ?? 'incident'))).toEqual(
      new Set(['incident', ...listTaskFamilies().map(({ id }) => id)]),
    );
    expect(Math.abs(sumNominalMinutes(tasks) - 114)).toBeLessThanOrEqual(2);
    for (const [name, weight] of Object.entries(domainWeights)) {
      const points = sumOf(tasks.map((task) => (task.domain === name ? task.weight : 0)));
      expect(Math.abs(points - (100 * weight) / sumOf(Object.values(domainWeights)))).toBeLessThan(1);
    }
    expect(part).toBeUndefined();
    expect(plan(seed).tasks).toEqual(tasks);
  });

  it.each([10, 30, 60])('fits into %i minutes', (limit) => {
    const { tasks, minutes, part } = plan(1, limit);
    expect({ minutes, part }).toEqual({ minutes: limit, part: true });
    expect(sumNominalMinutes(tasks)).toBeLessThanOrEqual(limit);
    expect(sumOf(tasks.map((task) => task.minutes))).toBeGreaterThanOrEqual(Math.min(limit * 0.7, limit - 5));
  });

  it('avoids the tasks and shapes of an earlier exam, unless a seed is given', { tags: ['nightly'] }, () => {
    const store = createStore();
    const { exam } = new Session(store);
    const takeExam = (options: { seed?: number }): string[] => {
      const { tasks } = exam.start('generated', { minutes: 30, ...options });
      for (const { n } of tasks) exam.select(n);
      exam.finish();
      store.changeProgress((draft) => {
        for (const record of draft.exams) record.startedAt -= 1;
      });
      return tasks.map(({ lab }) => (parseGeneratedId(lab.id) ? outlineOf(lab.id).shape : lab.id));
    };
    const seed = now % 1_000_000;
    const first = takeExam({ seed });
    expect(takeExam({}).filter((shape) => first.includes(shape))).toEqual([]);
    expect(takeExam({ seed })).toEqual(first);
  });

  it('refuses other limits, and the options of a random exam', () => {
    for (const minutes of [0, 9, 121]) expect(() => plan(1, minutes)).toThrow('from 10 to 120 minutes');
    expect(() => planExam(createStore(), 'generated', 1, { domain: ['storage'] })).toThrow('only --seed');
  });

  it('grades a task that was solved on its own host', { tags: ['nightly'] }, () => {
    const store = createStore();
    const { exam } = new Session(store);
    const { tasks } = exam.start('generated', { seed: 1 });
    const { n, lab, hosts } = exam.open(tasks.find((task) => task.lab.id.startsWith(family))?.n ?? 0);
    expect(new Set(store.readExam()?.tasks.map(({ host }) => host)).size).toBe(20);
    const shells = hosts.map((host) => ({ host, user: 'candidate', cwd: '/home/candidate' }));
    store.withCluster((cluster) => runScript(cluster, lab.solution, { shells }));
    exam.finish();
    const scored = store.readProgress().exams[0]?.tasks.filter(({ points }) => points > 0);
    expect(scored).toMatchObject([{ n, lab: lab.id, points: 100, shape: outlineOf(lab.id).shape }]);
  });
});

describe('the hard exam', () => {
  it.each([1, 2, 3])('has 17 tasks at their highest level, which need more than its time (seed %i)', (seed) => {
    const { tasks, minutes } = planExam(createStore(), 'hard', seed, {});
    const goals = tasks.flatMap(({ lab }) => parseGeneratedId(lab) ?? []);

    expect(tasks.flatMap(({ lab }) => parseIncidentId(lab)?.level ?? []).sort()).toEqual([1, 2, 2]);
    expect(goals).toHaveLength(14);
    expect(goals.filter((task) => task.level === 1 || task.level < Math.max(...findGoal(task).levels))).toEqual([]);
    expect(minutes).toBe(120);
    expect(sumOf(tasks.map((task) => task.minutes))).toBeGreaterThanOrEqual(128);
    for (const [name, weight] of Object.entries(domainWeights))
      expect(sumOf(tasks.map((task) => (task.domain === name ? task.weight : 0)))).toBe(weight);
  });

  it('gives full points for the solution of a hard task on its own host', { tags: ['nightly'] }, async () => {
    const candidate = new Candidate([], 'hard', { seed: 1, incidents: readIncidentCatalog() });
    const { exam } = candidate.session;
    const { n, lab } = exam.running().tasks.find((task) => parseGeneratedId(task.lab.id)?.level === 3)!;
    await candidate.solve(candidate.open(n), lab.solution);
    candidate.leave();

    expect(exam.finish().tasks.find((task) => task.n === n)?.points).toBe(100);
  });

  it('refuses another time limit', () => {
    expect(() => planExam(createStore(), 'hard', 1, { minutes: 60 })).toThrow('only --seed and --practice');
  });
});

it('listens on the UDP port that a NetworkPolicy must allow', () => {
  const { session, store } = new Computer();
  const { lab } = session.start('gen-network-policy-2-787171');
  const probe =
    'kubectl exec checkout -n nebula -c shell -- nc -zuv -w 2 $(kubectl get pod catalog -n nebula -o jsonpath={.status.podIP}) 8125';

  expect(lab.task).toContain('UDP port `8125`');
  expect(
    store.withCluster((cluster) => runScript(cluster, `${lab.solution}\n${probe}`), { skipsTime: true }).status,
  ).toBe(0);
});
