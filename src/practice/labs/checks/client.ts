// The clients from which traffic and DNS checks send requests, on a copy of the cluster: an ephemeral container in an
// existing Pod, or a temporary Pod.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import type { Json } from '#lib/json.ts';
import { type LabCluster, resolveLabHostname } from '../labCluster.ts';
import type { Finding, JsonSchema } from './kind.ts';

export interface CheckClientSpec {
  /** A host to use instead of a Pod. */
  host?: string;
  namespace?: string;
  /** The name of an existing Pod. */
  pod?: string;
  /** A label selector; any running Pod that matches is used. */
  selector?: string;
  /** The labels of a temporary Pod created for the check. */
  labels?: Record<string, string>;
}

type InPod = CheckClientSpec & { namespace: string };

export const fromField: JsonSchema = {
  type: 'object',
  description: 'The client: a Pod by name, a running Pod by selector, a temporary Pod, or a host',
  properties: {
    host: { type: 'string', minLength: 1, description: 'A host instead of a Pod: a node or `base`' },
    namespace: { type: 'string', minLength: 1, description: 'The namespace of the Pod' },
    pod: { type: 'string', minLength: 1, description: 'The name of an existing Pod' },
    selector: { type: 'string', minLength: 1, description: 'Any running Pod that matches this label selector' },
    labels: {
      type: 'object',
      description: 'The labels of a temporary Pod, which is used if neither pod nor selector is given',
      additionalProperties: { type: 'string' },
    },
  },
  additionalProperties: false,
};

/** This image includes curl, nc and dig. */
const image = 'nicolaka/netshoot:v0.13';
const name = 'lab-client';

export { name as checkClientName };

const startsWithin = 60_000;
const stepMs = 1000;

const container = {
  name,
  image,
  command: ['sleep', '1d'],
  // Complies with the restricted Pod Security Standard.
  securityContext: {
    allowPrivilegeEscalation: false,
    runAsNonRoot: true,
    runAsUser: 65532,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  },
};

/** Resolves `from.host` to a hostname. A client on `base` stays outside the cluster even if the user works on a node. */
export function resolveClientHost(from: CheckClientSpec, world: LabCluster): CheckClientSpec {
  if (from.host === undefined || world.hosts.some((host) => host === world.base)) return from;
  return { ...from, host: resolveLabHostname(world, from.host) };
}

/** Describes the client, such as `Pod client in namespace mill` or `a Pod in namespace mill`. */
export function describeClient({ host, namespace = 'default', pod, selector, labels = {} }: CheckClientSpec): string {
  if (host) return host === 'base' ? 'the base host' : host;
  const which =
    selector ??
    Object.entries(labels)
      .map(([key, value]) => `${key}=${value}`)
      .join(',');
  return `${pod ? `Pod ${pod}` : which ? `a Pod labeled ${which}` : 'a Pod'} in namespace ${namespace}`;
}

/** The exit status and output of a command. */
export type CheckCommandResult = { status: number; stdout: string; stderr: string };

/** The clients in one copy of the cluster. Each is started on first use. */
export class CheckClients {
  private readonly pods = new Map<string, string>();

  constructor(private readonly world: LabCluster) {}

  run(
    { namespace = 'default', ...rest }: CheckClientSpec,
    command: readonly string[],
  ): CheckCommandResult | { cannot: Finding } {
    const from = { ...rest, namespace };
    if (from.host) return this.world.shell(from.host, command.map(singleQuoted).join(' '));
    const key = JSON.stringify(from);
    const pod = this.pods.get(key) ?? this.start(from);
    if (typeof pod !== 'string') return pod;
    this.pods.set(key, pod);
    return this.world.kubectl(['exec', '-n', from.namespace, pod, '-c', name, '--', ...command], {});
  }

  private start(from: InPod): string | { cannot: Finding } {
    const { client } = this.world;
    const cannot = (found: string): { cannot: Finding } => ({
      cannot: { expected: `${describeClient(from)} is running`, found },
    });
    try {
      const pod = from.pod ?? (from.selector ? this.selected(from) : this.createClientPod(from));
      if (pod === undefined || !client.find('pods', pod, from.namespace)) return cannot('there is no such running Pod');
      if (from.pod ?? from.selector)
        client.patch(
          'pods',
          pod,
          from.namespace,
          { spec: { ephemeralContainers: [container] } },
          { type: 'strategic', subresource: 'ephemeralcontainers' },
        );
      return this.waited(from.namespace, pod) ? pod : cannot('the Pod does not start');
    } catch (error) {
      if (error instanceof ApiError) return cannot(error.message);
      throw error;
    }
  }

  private selected({ namespace, selector = '' }: InPod): string | undefined {
    const running = this.world.client
      .list('pods', { namespace, labelSelector: selector })
      .filter(({ metadata, status }) => status?.phase === 'Running' && !metadata.deletionTimestamp);

    // The user's test Pod can have the labels of a workload, but lacks its other settings.
    return (running.find(({ metadata }) => metadata.ownerReferences) ?? running[0])?.metadata.name;
  }

  private createClientPod({ namespace, labels = {} }: InPod): string {
    const pod = `${name}-${this.pods.size}`;
    this.world.client.create('pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: pod, namespace, labels },
      spec: { terminationGracePeriodSeconds: 0, containers: [container] },
    });
    return pod;
  }

  private waited(namespace: string, pod: string): boolean {
    const runs = (): boolean =>
      statusesOf(this.world.client.find('pods', pod, namespace)).some(
        (status) => status.name === name && status.state?.running,
      );
    const last = this.world.now + startsWithin;
    this.world.advance(this.world.now);
    while (!runs() && this.world.now < last) this.world.advance(this.world.now + stepMs);
    return runs();
  }
}

const statusesOf = (pod: KubeObject | undefined): Json[] => [
  ...(pod?.status?.containerStatuses ?? []),
  ...(pod?.status?.ephemeralContainerStatuses ?? []),
];

export const retryIntervalMs = 5_000;

/** Repeats `attempt` until it returns no findings or `within` seconds of simulated time have passed. The delay doubles each time. */
export function retryUntilPassing(
  world: LabCluster,
  within: number,
  attempt: () => readonly Finding[],
): readonly Finding[] {
  const last = world.now + within * 1000;
  let findings = attempt();
  for (let delay = retryIntervalMs; findings.length > 0 && world.now < last; delay *= 2) {
    world.advance(Math.min(world.now + delay, last));
    findings = attempt();
  }
  return findings;
}

export const ifExistsField: JsonSchema = {
  type: 'boolean',
  description: 'True if the check passes while its object or file does not exist, as for a constraint on a new one',
};

export const keptField: JsonSchema = {
  type: 'boolean',
  description: 'True if the check already passes at the start; it is then scored only once another check passes',
};
export const withinField: JsonSchema = {
  type: 'integer',
  minimum: 0,
  maximum: 3600,
  description: 'Seconds of simulated time for the check to pass (default 30)',
};
export const defaultWithinSeconds = 30;
