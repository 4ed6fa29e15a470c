// Proves that a solved lab keeps its score while time passes, and when the user leaves test Pods behind.
import type { Cluster } from '#cluster/index.ts';
import type { Lab } from '#practice/session/labs/index.ts';
import { createLabWorld } from '#practice/session/world.ts';
import type { ProofRuns } from './runs.ts';
import {
  describeFindings,
  ensureScriptRun,
  expectations,
  type LabProofResult,
  type ProofOptions,
  solutionOf,
} from './scriptProof.ts';

/** The duration of the exam. */
const waitMs = 2 * 3_600_000;

/** Long enough for a test Pod to pull its image and start. */
const podStartMs = 30_000;

/** The arguments of `kubectl run` for a client that has completed, and for a server that keeps running. */
const testPods = [
  ['tmp', '--image=busybox:1.37', '--restart=Never', '--', 'true'],
  ['tmp-web', '--image=nginx:1.29'],
];

/** Creates the Pods in `default` and in the namespaces of the task. A Pod that the API server refuses is left out. */
function leaveTestPods(cluster: Cluster, { namespace, task }: Lab): void {
  const world = createLabWorld(cluster);
  const existing = world.kubectl(['get', 'namespaces', '-o', 'jsonpath={.items[*].metadata.name}'], {}).stdout;
  const isInTask = (name: string): boolean => !name.startsWith('kube-') && task.includes(`\`${name}\``);
  for (const name of existing.split(' '))
    if (name === 'default' || name === namespace || isInTask(name))
      for (const args of testPods) world.kubectl(['run', '-n', name, ...args], {});
  cluster.advance(cluster.now + podStartMs);
}

const harmlessChanges = [
  { proof: 'waiting', name: 'after two hours', apply: (cluster: Cluster) => cluster.advance(cluster.now + waitMs) },
  { proof: 'test-pods', name: 'with test Pods', apply: leaveTestPods },
];

export function proveStability(runs: ProofRuns, options: ProofOptions): LabProofResult[] {
  const { lab } = runs;
  const changes = harmlessChanges.filter(({ proof }) => !lab.exemptions?.some((entry) => entry.proof === proof));
  if (changes.length === 0) return [];
  const solved = ensureScriptRun(runs, solutionOf(lab), options);
  const prove = (applied: typeof changes): LabProofResult => {
    const run = runs.fork(solved.cluster.state);
    for (const { apply } of applied) apply(run.cluster, lab);
    const score = run.grade();
    return {
      name: applied.map(({ name }) => name).join(', '),
      isAdvisory: true,
      points: score.points,
      passed: score.passed,
      expected: expectations.solution.expected,
      details: describeFindings(score).map((finding) => `the score drops to ${score.points}: ${finding}`),
    };
  };
  const combined = prove(changes);
  if (combined.passed) return [combined];
  // The solution's own proof reports a solution that never had the full score.
  if (solved.listFailures().length > 0) return [];
  const causes = changes.length > 1 ? changes.map((change) => prove([change])).filter(({ passed }) => !passed) : [];
  return causes.length > 0 ? causes : [combined];
}
