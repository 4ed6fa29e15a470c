// Proves that a solved lab keeps its score while time passes, and when the user leaves test objects behind.
import type { Cluster } from '#cluster/index.ts';
import type { CheckSpec } from '#practice/labs/checks/kind.ts';
import type { UnchangedSpec } from '#practice/labs/checks/unchanged.ts';
import type { Lab, LabCluster } from '#practice/labs/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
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

/** The arguments of `kubectl` that create objects to try something. The Service has no endpoints. */
const testObjects = [
  ['create', 'deployment', 'tmp-app', '--image=nginx:1.29'],
  ['create', 'service', 'clusterip', 'tmp-svc', '--tcp=80'],
  ['create', 'configmap', 'tmp-config', '--from-literal=key=value'],
];

const listNames = (world: LabCluster, ...args: string[]): string[] =>
  world.kubectl(['get', ...args, '-o', 'jsonpath={.items[*].metadata.name}'], {}).stdout.match(/\S+/g) ?? [];

/** `default` and the namespaces of the task. */
function listTaskNamespaces(world: LabCluster, { namespace, task }: Lab): string[] {
  const isInTask = (name: string): boolean => !name.startsWith('kube-') && task.includes(`\`${name}\``);
  return listNames(world, 'namespaces').filter((name) => name === 'default' || name === namespace || isInTask(name));
}

/** A Pod that the API server refuses is left out. */
function leaveTestPods(cluster: Cluster, lab: Lab): void {
  const world = createLabWorld(cluster);
  for (const name of listTaskNamespaces(world, lab))
    for (const args of testPods) world.kubectl(['run', '-n', name, ...args], {});
  cluster.advance(cluster.now + podStartMs);
}

/** Adds a debug container to each Pod, and the test objects that no check forbids with `forbidNew`. */
function leaveTestObjects(cluster: Cluster, lab: Lab): void {
  const world = createLabWorld(cluster);
  const closed = lab.checks
    .flatMap((check: CheckSpec & Pick<UnchangedSpec, 'objects'>) => check.objects ?? [])
    .filter(({ forbidNew }) => forbidNew);
  for (const name of listTaskNamespaces(world, lab).filter((each) => !each.startsWith('kube-'))) {
    for (const pod of listNames(world, 'pods', '-n', name))
      world.kubectl(['debug', '-n', name, pod, '--image=busybox:1.37', '--', 'true'], {});
    const isForbidden = (kind = ''): boolean =>
      closed.some(({ namespace = name, resource = kind }) => namespace === name && resource.startsWith(kind));
    for (const args of testObjects) if (!isForbidden(args[1])) world.kubectl([...args, '-n', name], {});
  }
  cluster.advance(cluster.now + podStartMs);
}

const harmlessChanges = [
  { proof: 'waiting', name: 'after two hours', apply: (cluster: Cluster) => cluster.advance(cluster.now + waitMs) },
  { proof: 'test-pods', name: 'with test Pods', apply: leaveTestPods },
  { proof: 'test-objects', name: 'with test objects', apply: leaveTestObjects },
];

export function proveStability(runs: ProofRuns, options: ProofOptions): LabProofResult[] {
  const { lab } = runs;
  // The test objects include a Pod.
  const exempt = (lab.exemptions ?? []).flatMap(({ proof }): string[] =>
    proof === 'test-pods' ? [proof, 'test-objects'] : [proof],
  );
  const changes = harmlessChanges.filter(({ proof }) => !exempt.includes(proof));
  if (changes.length === 0) return [];

  const solved = ensureScriptRun(runs, solutionOf(lab), options);
  const prove = (applied: typeof changes): LabProofResult => {
    const run = runs.fork(solved.cluster.state);
    // The test objects come before the wait, because a debug container renews the Events of its Pod.
    const ordered = applied.toSorted((a, b) => Number(b.proof === 'test-objects') - Number(a.proof === 'test-objects'));
    for (const { apply } of ordered) apply(run.cluster, lab);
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
