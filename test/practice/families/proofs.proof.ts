// Runs the proofs of `cka-lab lab test` on one generated task of each goal and level, where a warning counts as a
// failure, and solves every shape. CI solves every goal, and runs all proofs of one. `GENERATED_SEEDS=1-200`
// replaces the tasks of all tiers.
import { describe, expect, it } from 'vitest';
import { generatedProofs } from '#app/proofs/generated.ts';
import { type LabProof, listProofs } from '#app/proofs/lab.ts';
import { ProofRuns } from '#app/proofs/runs.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import type { ProofOptions } from '#app/proofs/scriptProof.ts';
import { labForTask, nameClusterHosts, withTaskHosts } from '#practice/session/exams/hosts.ts';
import { findGoal } from '#practice/families/goalSeeds.ts';
import { priorityGoal } from '#practice/families/scheduling/priority.ts';
import { declaredReleaseOf, drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { formatGeneratedId, type GeneratedOptions } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import type { TaskLevel } from '#practice/families/family.ts';
import { prepareLabCluster } from '#practice/session/index.ts';
import { fullTier, type Tier, sampleByName } from '../../sampling.ts';
import { expectSavedVerification } from '../labs/generatedProofs.ts';
import { proveAfterIdleTime } from '../labs/idle.ts';
import { initialClusterState, sharedRunsOf } from '../labs/learner.ts';
import { runRecorded } from '../labs/recordedRun.ts';
import { readRequestedSeeds, taskOfGoal, tasksOfSeeds, tasksOfShapes } from './seeds.ts';
import { listContradictions } from './statedValues.ts';

function fillTask(options: GeneratedOptions): Lab {
  const template = generateTask(options);
  return withValues(template, drawValues(template, 0));
}

/** Without `kinds`, it runs every proof. */
function listFailures(runs: ProofRuns, kinds?: readonly LabProof['kind'][], options?: ProofOptions): string[][] {
  const results = listProofs(runs.lab, true)
    .filter(({ kind }) => kinds?.includes(kind) ?? true)
    .flatMap((proof) => [...proof.run(runs, { stopsEarly: true, ...options })]);
  expect(results).not.toEqual([]);
  return [
    ...listContradictions(runs.lab).map((problem) => [problem]),
    ...results
      .filter(({ passed, warnings = [] }) => !passed || warnings.length > 0)
      .map(({ name, points, details, warnings = [] }) => [`${name}: ${points ?? '?'} points`, ...details, ...warnings]),
  ];
}

function expectProved(runs: ProofRuns, kinds?: readonly LabProof['kind'][], options?: ProofOptions): void {
  expect(listFailures(runs, kinds, options), `${outlineOf(runs.lab)}\n`).toEqual([]);
}

const outlineOf = ({ title, task }: Lab): string => `${title}\n${task}`;

const host = 'cka5248';

const onTaskHost: ProofOptions = {
  run: ({ cluster }, text) =>
    runScript(cluster, text, { shells: [{ host, user: 'candidate', cwd: '/home/candidate' }] }).stderr,
};

/** Prepares the task as an exam does, with hosts such as `cka5248-node01`. */
function prepareAsExamTask(options: GeneratedOptions): ProofRuns {
  const template = generateTask(options);
  const task = { n: 1, host, hostnames: nameClusterHosts(fillTask(options), host), values: drawValues(template, 0) };
  const lab = labForTask(template, task);
  const state = withTaskHosts(initialClusterState(lab.profile, declaredReleaseOf(lab)), { tasks: [task] }, task);
  return new ProofRuns(lab, prepareLabCluster(lab, state));
}

const requested = readRequestedSeeds();

/** The walkthroughs have their own test. */
const scriptKinds = ['untouched', 'solution', 'also', 'wrong', ...generatedProofs.map(({ kind }) => kind)] as const;

function defineProofs(options: GeneratedOptions, tier: Tier): void {
  const name = `${options.family}/${findGoal(options).id} ${formatGeneratedId(options)}`;
  let lab: Lab | undefined;
  const getRuns = (): ProofRuns => {
    lab ??= fillTask(options);
    return sharedRunsOf(lab);
  };
  it(`${name} passes all proofs`, tier, () => {
    expectProved(getRuns(), scriptKinds);
    expectSavedVerification(getRuns());
  });
  it(`${name} has a walkthrough that can be typed`, tier, () => expectProved(getRuns(), ['walkthrough']));
  it(`${name} works with the hostnames of an exam`, tier, () =>
    expectProved(prepareAsExamTask(options), ['solution'], onTaskHost),
  );
}

/** Listing the shapes is slow, so each share has one test for its part of them. */
function defineShapeProofs(family: string): void {
  for (let share = 0; share < 60; share++)
    it(`${family} is solved in every shape, part ${share + 1}`, fullTier(share), () => {
      const tasks = tasksOfShapes(family).filter((_, i) => i % 60 === share);
      const failures = tasks.flatMap((options) =>
        listFailures(sharedRunsOf(fillTask(options)), ['solution']).map((lines) => [
          formatGeneratedId(options),
          ...lines,
        ]),
      );
      expect(failures).toEqual([]);
    });
}

const tierOfFamily = sampleByName(
  listTaskFamilies().map(({ id }) => id),
  ['gen-rbac'],
);

for (const { id, goals } of listTaskFamilies()) {
  if (requested) {
    for (const options of tasksOfSeeds(id, ...requested)) defineProofs(options, {});
    continue;
  }
  defineShapeProofs(id);
  for (const options of goals.slice(0, 1).map((goal) => taskOfGoal(id, goal))) {
    const name = formatGeneratedId(options);
    it(`${name} is solved`, () => expectProved(sharedRunsOf(fillTask(options)), ['solution']));
    it(`${name} has a review without slips, and can be retried`, () => {
      const lab = fillTask(options);
      const recorded = runRecorded(lab, sharedRunsOf(lab).fork(), lab.solution);
      recorded.expectNoSlips();
      recorded.expectRetries();
    });
  }
  for (const [i, goal] of goals.entries()) {
    // The quick tier solves the first goal.
    if (i > 0)
      it(`${id}/${goal.id} is solved`, () => expectProved(sharedRunsOf(fillTask(taskOfGoal(id, goal))), ['solution']));
    it(`${id}/${goal.id} is solved after idle time`, fullTier(goal.id), () =>
      expect(proveAfterIdleTime(sharedRunsOf(fillTask(taskOfGoal(id, goal))))).toEqual([]),
    );
    for (const level of goal.levels) {
      const key = `${id}/${goal.id}/${level}`;
      const tier = level === 2 && i === 0 ? tierOfFamily(id, key) : fullTier(key);
      defineProofs(taskOfGoal(id, goal, level), tier);
    }
  }
}

// A drain stopped at metrics-server in the first, and a finding did not name what differs in the second.
defineProofs({ family: 'gen-cluster', level: 2, seed: 450101 }, fullTier(1));
defineProofs({ family: 'gen-rbac', level: 1, seed: 451209 }, fullTier(2));

describe('the proofs refuse', () => {
  const taskAt = (level: TaskLevel): Lab => fillTask(taskOfGoal('gen-scheduling', priorityGoal, level));
  const listProblems = (lab: Lab): unknown[] => listFailures(sharedRunsOf(lab), ['solution']).map(([first]) => first);

  /** Adds 2 to the value of the new PriorityClass in the checks, and wherever the solution has it. */
  function shiftValue(lab: Lab): { lab: Lab; value: number } {
    const value = Number(/object\.value == (\d+)/.exec(JSON.stringify(lab.checks))?.[1]);
    const shift = (text: string): string => text.replaceAll(String(value), String(value + 2));
    return {
      value,
      lab: { ...lab, checks: JSON.parse(shift(JSON.stringify(lab.checks))), solution: shift(lab.solution) },
    };
  }

  it('a solution that only lists the Pods', () => {
    expect(listProblems({ ...taskAt(2), solution: 'kubectl get pods\n' })).toEqual(['solution.sh: 0 points']);
  });

  it('a check and a solution that agree on another value than the text states', () => {
    const { lab, value } = shiftValue(taskAt(1));
    expect(listProblems(lab)).toEqual([
      `a check requires ${value + 2}, which the text does not state; state it, or calculate it in the solution`,
      `the text states \`${value}\`, which no check, setup or solution has`,
    ]);
  });

  it('a check that requires another value than the text describes', () => {
    const { lab, value } = shiftValue(taskAt(2));
    expect(listProblems(lab)).toEqual(['solution.sh: 0 points']);
    expect(listProblems({ ...lab, solution: lab.solution.replace(/\$\(\(.*\)\)/, String(value + 2)) })).toEqual([
      `a check requires ${value + 2}, which the text does not state; state it, or calculate it in the solution`,
    ]);
  });
});
