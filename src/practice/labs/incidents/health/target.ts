// What the health checks expect of an application, derived from its manifest.
import type { Json } from '#lib/json.ts';
import { parseYamlDocuments } from '#lib/yaml/yaml.ts';
import type { TrafficFlow } from '../../checks/traffic/spec.ts';
import type { ExpectedOutput, Fault, FieldRule, IncidentApplication } from '../types.ts';

export const workloadResources = {
  Deployment: 'deployments.apps',
  StatefulSet: 'statefulsets.apps',
  DaemonSet: 'daemonsets.apps',
} as const;

const policyResources: Readonly<Record<string, string>> = {
  NetworkPolicy: 'networkpolicies.networking.k8s.io',
  ResourceQuota: 'resourcequotas',
  LimitRange: 'limitranges',
  PodDisruptionBudget: 'poddisruptionbudgets.policy',
};

export const probeFields = ['readinessProbe', 'livenessProbe'] as const;

export interface ExpectedWorkload {
  kind: keyof typeof workloadResources;
  resource: (typeof workloadResources)[keyof typeof workloadResources];
  name: string;
  /** The minimum number of replicas. */
  replicas: number;
  probes: readonly (typeof probeFields)[number][];
  hasMemoryLimit: boolean;
}

export interface HealthTarget {
  namespace: string;
  request: ExpectedOutput;
  data: ExpectedOutput;
  isolated: readonly string[];
  workloads: readonly ExpectedWorkload[];
  cronJobs: readonly string[];
  /** The objects that must not be deleted, as `RESOURCE/NAME`. */
  policies: readonly string[];
  /** The Pod Security Standard that the namespace enforces. */
  podSecurity?: string;
  /** The faults' `keep`. An incident of an earlier release lacks it, and is graded without a baseline. */
  kept?: readonly string[];
  mayAllow?: readonly TrafficFlow[];
  mayChange?: readonly FieldRule[];
  mustKeep?: readonly FieldRule[];
}

export const podSecurityLabel = 'pod-security.kubernetes.io/enforce';

function describeWorkload({ kind, metadata, spec }: Json): ExpectedWorkload {
  const containers: Json[] = spec.template.spec.containers;
  return {
    kind,
    resource: workloadResources[kind as ExpectedWorkload['kind']],
    name: metadata.name,
    replicas: spec.replicas ?? 1,
    probes: probeFields.filter((field) => containers.some((container) => container[field])),
    hasMemoryLimit: containers.some(({ resources }) => resources?.limits?.memory),
  };
}

export function describeHealthTarget(
  { manifest, request, data, isolated }: IncidentApplication,
  namespace: string,
  faults: readonly Fault[],
): HealthTarget {
  const kept = faults.flatMap(({ keep }) => keep);
  const all = parseYamlDocuments(manifest);
  const objects = all.filter(({ metadata }) => metadata.namespace === namespace);
  const labels = all.find(({ kind, metadata }) => kind === 'Namespace' && metadata.name === namespace)?.metadata.labels;
  const policies = objects.filter(({ kind }) => kind in policyResources);
  return {
    namespace,
    request,
    data,
    isolated,
    workloads: objects.filter(({ kind }) => kind in workloadResources).map(describeWorkload),
    cronJobs: objects.filter(({ kind }) => kind === 'CronJob').map(({ metadata }) => metadata.name),
    policies: [...policies.map(({ kind, metadata }) => `${policyResources[kind]}/${metadata.name}`), ...kept],
    kept,
    mayAllow: faults.flatMap(({ mayAllow }) => mayAllow),
    mayChange: faults.flatMap(({ mayChange }) => mayChange),
    mustKeep: faults.flatMap(({ mustKeep }) => mustKeep),
    ...(labels?.[podSecurityLabel] ? { podSecurity: labels[podSecurityLabel] } : {}),
  };
}
