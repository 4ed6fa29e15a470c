// Proves that a task that forbids other changes to a workload protects the fields of its container.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { ConnectionRefusedError } from '#kubernetes/client/index.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { Lab } from '#practice/labs/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import type { ProofRun, ProofRuns } from './runs.ts';
import { ensureScriptRun, type LabProofResult, type ProofOptions, quickChecksOf, solutionOf } from './scriptProof.ts';

const succeeds = { exec: { command: ['true'] } };

/**
 * A change for each field in the schema of a container. None of them stops the container from running, so only a
 * comparison with the start detects it. A field without such a change is undefined.
 */
const containerChanges: { readonly [Field in keyof Required<Container>]: Container[Field] | undefined } = {
  args: undefined,
  command: undefined,
  env: [{ name: 'EXTRA', value: '1' }],
  envFrom: [{ configMapRef: { name: 'extra', optional: true } }],
  hostCgroupNamespace: undefined,
  image: undefined,
  imagePullPolicy: 'Always',
  lifecycle: { preStop: succeeds },
  livenessProbe: succeeds,
  name: undefined,
  ports: [{ containerPort: 9999 }],
  readinessProbe: succeeds,
  resizePolicy: [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }],
  resources: { limits: { 'ephemeral-storage': '1Gi' } },
  restartPolicy: undefined,
  restartPolicyRules: undefined,
  securityContext: { allowPrivilegeEscalation: false },
  startupProbe: succeeds,
  stdin: true,
  stdinOnce: true,
  terminationMessagePath: '/tmp/termination-log',
  terminationMessagePolicy: 'FallbackToLogsOnError',
  tty: true,
  volumeDevices: undefined,
  volumeMounts: undefined,
  workingDir: '/tmp',
};

const workloadResources = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'];

interface Workload {
  resource: string;
  object: KubeObject;
}

const otherChanges =
  /^Do not (make any other changes|change any(thing else| other (setting|field)s?))(\.|.* (to|of|in) the (Deployment|StatefulSet|DaemonSet))/;
const wholeWorkload =
  /^Do not (modify|change) (the )?((Deployment|StatefulSet|DaemonSet)s?('s)? ?)?(`[^`]+` ?)?(containers?|Pod template)?(?<! )([.,]| (or|and|in) )/;

/** If a constraint names no workload, it applies to the only one that the task names. */
function selectProtected({ task }: Lab, workloads: readonly Workload[]): Workload[] {
  const namedIn = (text: string): Workload[] =>
    workloads.filter(({ object }) => text.includes(`\`${object.metadata.name}\``));
  const constraints = task.replace(/\s+/g, ' ').match(/Do not .*?\.(?= |$)/g) ?? [];
  const selected = constraints.flatMap((constraint) => {
    const subject = (otherChanges.exec(constraint) ?? wholeWorkload.exec(constraint))?.[0];
    if (subject === undefined) return [];
    if (subject.includes('`')) return namedIn(subject);
    return namedIn(task).length === 1 ? namedIn(task) : [];
  });
  return [...new Set(selected)];
}

function listWorkloads(run: ProofRun): Workload[] {
  try {
    const { client } = createLabWorld(run.cluster);
    return workloadResources.flatMap((resource) => client.list(resource).map((object) => ({ resource, object })));
  } catch (error) {
    // The API server is down at the start of some labs.
    if (error instanceof ApiError || error instanceof ConnectionRefusedError) return [];
    throw error;
  }
}

/** Returns the fields that can be changed without losing points, except for those that the solution changes. */
function listUnprotectedFields(runs: ProofRuns, solved: ProofRun, { resource, object }: Workload): string[] {
  const { name, namespace } = object.metadata;
  const [original] = object.spec.template.spec.containers;
  const current: KubeObject | undefined = createLabWorld(solved.cluster).client.find(resource, name, namespace);
  const container = current?.spec.template.spec.containers.find((each: Json) => each.name === original.name);
  if (!container) return [];
  return Object.entries(containerChanges).flatMap(([field, value]) => {
    if (value === undefined || !deepEqual(original[field], container[field])) return [];
    const run = runs.fork(solved.cluster.state);
    const patch = { spec: { template: { spec: { containers: [{ name: original.name, [field]: value }] } } } };
    const argv = ['patch', resource, name, `--namespace=${namespace}`, `--patch=${JSON.stringify(patch)}`];
    const { status, stdout } = createLabWorld(run.cluster).kubectl(argv, {});
    if (status !== 0 || stdout.includes('(no change)')) return [];
    return run.listFailures(quickChecksOf(runs.lab.checks)).length > 0 || run.listFailures().length > 0 ? [] : [field];
  });
}

export function proveProtection(runs: ProofRuns, options: ProofOptions): LabProofResult[] {
  const { lab } = runs;
  if (lab.exemptions?.some(({ proof }) => proof === 'other-changes') || !lab.task.includes('Do not')) return [];
  return selectProtected(lab, listWorkloads(runs.fork())).map((workload) => {
    const fields = listUnprotectedFields(runs, ensureScriptRun(runs, solutionOf(lab), options), workload);
    const expected = 'each change loses points';
    return {
      name: `other changes to ${workload.object.kind}/${workload.object.metadata.name}`,
      isAdvisory: true,
      passed: fields.length === 0,
      note: expected,
      expected,
      details:
        fields.length > 0 ? [`the score is still 100 after a change to the container's ${fields.join(', ')}`] : [],
    };
  });
}
