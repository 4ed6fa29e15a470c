// Runs the setup of a lab, and resolves the target of every check in the resulting cluster.
import { Cluster } from '#cluster/index.ts';
import { findTargetProblems, type TargetProblem } from '#practice/labs/checkTargets.ts';
import { allLabVariants, declaredReleaseOf, givenFilesOf, type Lab, pinRelease } from '#practice/labs/index.ts';
import { openLabPage } from '#practice/runner/pages.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { prepareLabCluster, type SessionStore } from '#practice/session/index.ts';
import { firstPageOf, isTutorial, labAtPage } from '#practice/session/labs/steps.ts';
import { createClusterState } from '../cluster/index.ts';
import { getChosenRelease } from '../content/release.ts';
import { ProofRuns } from './runs.ts';
import { proveScript, solutionOf } from './scriptProof.ts';

const inspect = (lab: Lab, cluster: Cluster, at: readonly (string | number)[]): TargetProblem[] =>
  findTargetProblems(lab, createLabWorld(cluster).fork()).map((problem) => ({
    ...problem,
    path: [...at, 'checks', ...problem.path],
  }));

/**
 * Examines the first variant, and each step after the solutions of the earlier ones. The paths are those in lab.yaml.
 * Throws a `PreparationError` if the setup fails.
 */
export function inspectLabTargets(
  template: Lab,
  createState: SessionStore['createCluster'] = (profile, release) => createClusterState(profile, Date.now(), release),
): TargetProblem[] {
  const [lab] = allLabVariants(pinRelease(template, getChosenRelease()));
  if (!lab || isTutorial(lab)) return [];
  // The setup records what the checks compare with, which fails for a target that cannot be resolved.
  const bare: Lab = {
    ...lab,
    checks: [],
    ...(lab.steps && { steps: lab.steps.map((step) => ({ ...step, checks: [] })) }),
  };
  const start = prepareLabCluster(bare, createState(lab.profile, declaredReleaseOf(lab)));
  let cluster = new Cluster(start.state, false);
  if (!lab.steps) return inspect(lab, cluster, []);
  return lab.steps.flatMap((_, i) => {
    const page = i + 1;
    if (page > firstPageOf(lab)) openLabPage(cluster, bare, page, { readUserFile: (path) => givenFilesOf(lab)[path] });

    const problems = inspect(labAtPage(lab, page), cluster, ['steps', i]);
    const runs = new ProofRuns(labAtPage(bare, page), { state: cluster.state, before: start.before });
    const solution = solutionOf(runs.lab);
    proveScript(runs, solution, {});
    cluster = runs.byName.get(solution.name)?.cluster ?? cluster;
    return problems;
  });
}
