// Helpers that evaluate one check directly, or grade a minimal lab, consisting only of checks, after running a script.
import { Cluster } from '#cluster/index.ts';
import { packBaseline } from '#practice/labs/checks/baseline.ts';
import { getCheckKind } from '#practice/labs/checks/index.ts';
import type { CheckContext } from '#practice/labs/checks/kind.ts';
import { type CheckResult, checkStatusOf, loadLab } from '#practice/labs/index.ts';
import type { LabCluster } from '#practice/labs/labCluster.ts';
import { validateCheck } from '#practice/labs/load.ts';
import { runSetupStep } from '#practice/labs/prepare.ts';
import { scoreLab } from '#practice/runner/score.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState, prepareLabCached } from '../learner.ts';

/** Runs setup steps on a copy of `base`, or on a new cluster. */
export function clusterAfter(steps: readonly string[], base?: LabCluster): LabCluster {
  const world = base?.fork() ?? createLabWorld(new Cluster(initialClusterState('standard')));
  for (const step of steps) runSetupStep(step, world, {});
  return world;
}

/** Evaluates one check, and returns each finding as `EXPECTED | FOUND`. */
export function findingsOf(world: LabCluster, kind: string, fields: object, context?: Partial<CheckContext>): string[] {
  const spec = { id: 'x', kind, title: 'x', weight: 100, ...fields };
  return getCheckKind(kind)
    .run(spec, { world, before: { objects: {}, files: {} }, files: {}, readFile: () => undefined, ...context })
    .map(({ expected, found }) => `${expected} | ${found}`);
}

/** Evaluates one check in `world`, for a lab that started in `start`. */
export function findingsSince(start: LabCluster, world: LabCluster, kind: string, fields: object): string[] {
  const baseline = getCheckKind(kind).baseline?.({ id: 'x', kind, title: 'x', weight: 100, ...fields }, start);
  const baselines: Record<string, string> = baseline ? { x: packBaseline(baseline) } : {};
  return findingsOf(world, kind, fields, { before: { objects: {}, files: {}, baselines } });
}

/** Presents a cluster as a real one, on which the lab has created only these namespaces. */
export const asRealCluster = (world: LabCluster, ...namespaces: string[]): LabCluster =>
  Object.assign(Object.create(world), {
    ownObjects: () => namespaces.map((name) => ({ resource: 'namespaces', name })),
  });

/** The errors that loading a lab reports for a check. */
export const errorsOf = (kind: string, fields: object): string[] =>
  validateCheck({ id: 'x', kind, title: 'x', weight: 100, ...fields }, [], {}).map(({ message }) => message);

export interface CheckFixture {
  /** The checks in lab.yaml syntax. The first one gets the remaining weight. */
  checks: string;
  prepare?: readonly string[];
  /** Contents of the lab's files/ directory. */
  files?: Readonly<Record<string, string>>;
}

/** Returns each check's result by ID: `passed`, `not scored`, or one line per finding. */
export async function gradeScript(fixture: CheckFixture, script: string): Promise<Record<string, string[] | string>> {
  const results = await resultsAfter(fixture, script);
  return Object.fromEntries(
    results.map((result) => [
      result.id,
      checkStatusOf(result) === 'failed'
        ? result.findings.map(({ expected, found }) => `${expected}: ${found}`)
        : checkStatusOf(result),
    ]),
  );
}

/**
 * Returns the check results after a script. The state is round-tripped through JSON, as on a restart of the program.
 */
export async function resultsAfter(
  { checks, prepare = ['settle'], files = {} }: CheckFixture,
  script: string,
): Promise<readonly CheckResult[]> {
  const yaml = `id: demo
title: A lab
domain: storage
competency: Any
difficulty: 1
minutes: 3
task: Do it.
hints: [Think.]
explanation: It is so.
prepare: ${JSON.stringify(prepare)}
checks:
${checks}`;
  const folder = Object.fromEntries(Object.entries(files).map(([name, text]) => [`files/${name}`, text]));
  const lab = loadLab('labs/storage/demo', {
    'lab.yaml': yaml,
    'solution.sh': 'true\n',
    'wrong/a.sh': 'true\n',
    'wrong/b.sh': 'true\n',
    ...folder,
  });
  const { state, before } = prepareLabCached(lab);
  const cluster = new Cluster(JSON.parse(JSON.stringify(state)), false);
  await runScript(cluster, script);
  const later = new Cluster(JSON.parse(JSON.stringify(cluster.state)), false);
  return scoreLab(lab, later, before, () => undefined).results;
}
