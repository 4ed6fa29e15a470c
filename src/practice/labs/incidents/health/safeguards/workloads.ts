// Compares the probes, resources and disruption budgets of every workload and static Pod with the healthy ones.

import { scaledValue } from '#kubernetes/apimachinery/intOrString.ts';
import { fromLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import type { Container, PodSpec, Probe, ResourceRequirements } from '#kubernetes/apis/types.ts';
import type { Json } from '#lib/json.ts';
import type { Finding } from '../../../checks/kind.ts';
import type { LabCluster } from '../../../labCluster.ts';
import { probeFields, workloadResources } from '../target.ts';
import { isEffectiveLimit } from './limits.ts';

interface ContainerSafeguards extends Pick<Container, 'name' | 'readinessProbe' | 'livenessProbe'> {
  isInit: boolean;
  memoryLimit: string | undefined;
  /** The resources that it requests. Missing in the baselines of earlier releases. */
  requests?: string[];
}

export interface WorkloadSafeguards {
  /** For example `Deployment web` in the application's namespace, and `Deployment kube-system/coredns` in another. */
  title: string;
  containers: ContainerSafeguards[];
  /** The number of Pods that PodDisruptionBudgets keep available. */
  minAvailable: number;
}

/** `defaults` are what LimitRanges add. A limit is also the default of the request. */
function describeContainers(spec: PodSpec, defaults: ResourceRequirements): ContainerSafeguards[] {
  const listRequests = ({ resources }: Container): string[] =>
    Object.entries({ ...spec.resources?.requests, ...defaults.requests, ...resources?.limits, ...resources?.requests })
      .filter(([, quantity]) => Number.parseFloat(String(quantity)) > 0)
      .map(([resource]) => resource);
  return [...spec.containers, ...(spec.initContainers ?? [])].map((container) => ({
    name: container.name,
    isInit: !spec.containers.includes(container),
    memoryLimit: (
      container.resources?.limits?.memory ??
      defaults.limits?.memory ??
      spec.resources?.limits?.memory
    )?.toString(),
    requests: listRequests(container),
    ...(container.readinessProbe && { readinessProbe: container.readinessProbe }),
    ...(container.livenessProbe && { livenessProbe: container.livenessProbe }),
  }));
}

function countProtectedPods({ client }: LabCluster, namespace: string, { replicas = 1, template }: Json): number {
  const counts = client.list('poddisruptionbudgets.policy', { namespace }).map(({ spec }) => {
    if (!spec?.selector || !fromLabelSelector(spec.selector).matches(template.metadata?.labels)) return 0;
    return spec.maxUnavailable === undefined
      ? scaledValue(spec.minAvailable ?? 0, replicas, true)
      : replicas - scaledValue(spec.maxUnavailable, replicas, true);
  });
  return Math.max(0, ...counts);
}

function readContainerDefaults({ client }: LabCluster, namespace: string): ResourceRequirements {
  const ranges = client.list('limitranges', { namespace }).flatMap(({ spec }) => spec?.limits ?? []);
  return {
    limits: Object.assign({}, ...ranges.map((range) => range.default)),
    requests: Object.assign({}, ...ranges.map((range) => range.defaultRequest)),
  };
}

export function readWorkloads(world: LabCluster, application: string): WorkloadSafeguards[] {
  const controllers = Object.entries({ ...workloadResources, CronJob: 'cronjobs.batch' }).flatMap(([kind, resource]) =>
    world.client.list<string>(resource).map(({ metadata: { name, namespace = '' }, spec: own }) => {
      const spec = own.jobTemplate?.spec ?? own;
      return {
        title: `${kind} ${namespace === application ? name : `${namespace}/${name}`}`,
        containers: describeContainers(spec.template.spec, readContainerDefaults(world, namespace)),
        minAvailable: countProtectedPods(world, namespace, spec),
      };
    }),
  );
  const staticPods = world.client
    .list('pods', { namespace: 'kube-system' })
    .flatMap(({ metadata: { name, annotations }, spec }) =>
      spec && annotations?.['kubernetes.io/config.mirror']
        ? [{ title: `static Pod ${name}`, containers: describeContainers(spec, {}), minAvailable: 0 }]
        : [],
    );
  return [...controllers, ...staticPods];
}

/** What a handler tests, from the least to the most. */
const probeDepths = ['does not test the application', 'only opens a connection', 'sends a request'];

/** The index in `probeDepths`. A command counts if it calls a client and does not discard the result. */
function depthOf({ httpGet, grpc, tcpSocket, exec }: Probe): number {
  const command = exec?.command?.join(' ') ?? '';
  if (/(\|\||;)\s*(true|:|exit 0)\s*$/.test(command)) return 0;
  if (httpGet || grpc || /\b(curl|wget|psql|pg_isready|redis-cli)\b/.test(command)) return 2;
  return tcpSocket || /\bnc\b|\/dev\/tcp\//.test(command) ? 1 : 0;
}

/** A probe that takes longer than this to notice a failure is as good as removed. */
const maxDetectionSeconds = 600;

const detectionSecondsOf = ({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }: Probe): number =>
  initialDelaySeconds + periodSeconds * failureThreshold;

function describeWeakerProbe(healthy: Probe, probe: Probe | undefined): string | undefined {
  if (!probe) return 'it has none';
  if (depthOf(probe) < depthOf(healthy)) return `the probe ${probeDepths[depthOf(probe)]}`;
  const seconds = detectionSecondsOf(probe);
  const isSlow = seconds > Math.max(maxDetectionSeconds, detectionSecondsOf(healthy));
  return isSlow ? `the probe takes ${seconds} seconds to notice a failure` : undefined;
}

function compareContainer(
  world: LabCluster,
  title: string,
  healthy: ContainerSafeguards,
  current: ContainerSafeguards,
): Finding[] {
  const findings = probeFields.flatMap((field): Finding[] => {
    const probe = healthy[field];
    const found = probe && describeWeakerProbe(probe, current[field]);
    return found ? [{ expected: `${title} has an effective ${field}`, found }] : [];
  });
  const missing = healthy.requests?.find((resource) => !current.requests?.includes(resource));
  if (missing) findings.push({ expected: `${title} has a request for ${missing}`, found: 'it has none' });

  const { memoryLimit: value } = current;
  const original = healthy.memoryLimit;
  if (!original || (value && isEffectiveLimit(world, 'node', { resource: 'memory', value }, original))) return findings;

  const found = value ? `${value} is more than the node has` : 'it has none';
  return [...findings, { expected: `${title} has a memory limit`, found }];
}

/** A missing workload is reported by other checks. */
export function compareWorkloads(
  world: LabCluster,
  application: string,
  baseline: readonly WorkloadSafeguards[],
): Finding[] {
  return readWorkloads(world, application).flatMap(({ title, containers, minAvailable }) => {
    const healthy = baseline.find((each) => each.title === title);
    if (!healthy) return [];
    const findings = healthy.containers.flatMap((original) => {
      // The main container may have been renamed.
      const current = containers.find(({ name }) => name === original.name) ?? (!original.isInit && containers[0]);
      return current ? compareContainer(world, title, original, current) : [];
    });
    if (minAvailable >= healthy.minAvailable) return findings;
    const expected = `a PodDisruptionBudget keeps ${healthy.minAvailable} of the Pods of ${title} available`;
    return [...findings, { expected, found: minAvailable > 0 ? `it keeps ${minAvailable}` : 'all can be evicted' }];
  });
}
