// Finds user-installed components that run in containers. They authenticate to the API server as their Pod's
// ServiceAccount.

import type { KubeObject, ObjectMeta } from '#kubernetes/apimachinery/object.ts';
import { type ApiClient, CommandLine, type ComponentInstance, type Credential } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  type ContainerRun,
  type HostState,
  isAlive,
  listComponentRuns,
  nodeNameOf,
  parseArgvFlags,
} from '#linux/host/index.ts';

interface ComponentContainer {
  host: HostState;
  run: ContainerRun;
  pod: { namespace: string; name: string };
  container: string;
}

function* findComponentContainers(
  component: string,
  hosts: readonly HostState[],
  now: Instant,
  podUid: string | undefined,
): Generator<ComponentContainer> {
  for (const host of hosts) {
    if (host.awayUntil !== undefined) continue;
    for (const pod of podUid === undefined ? Object.values(host.pods) : [host.pods[podUid]]) {
      for (const container in pod?.containers) {
        const run = pod.containers[container]?.run;
        if (run?.component === component && isAlive(run, now)) yield { host, run, pod, container };
      }
    }
  }
}

/** Returns the names of the running in-container components. */
export function runningInstalledComponents(hosts: readonly HostState[]): string[] {
  const names = new Set<string>();
  for (const host of hosts) {
    if (host.awayUntil !== undefined) continue;
    for (const { component, exit } of listComponentRuns(host))
      if (component !== undefined && !exit) names.add(component);
  }
  return [...names];
}

const serviceAccountMountPath = '/var/run/secrets/kubernetes.io/serviceaccount';

/** A container without a mounted ServiceAccount token is anonymous. */
function credentialOf({ metadata: { namespace }, spec }: KubeObject, container: string): Credential {
  const { volumeMounts = [] } =
    [...spec.containers, ...(spec.initContainers ?? [])].find(({ name }: Json) => name === container) ?? {};
  if (!volumeMounts.some(({ mountPath }: Json) => mountPath === serviceAccountMountPath)) return { kind: 'none' };
  return {
    kind: 'component',
    user: `system:serviceaccount:${namespace}:${spec.serviceAccountName ?? 'default'}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
  };
}

/** A host knows a static Pod by a UID that differs from that of its mirror Pod. */
const isMirror = ({ annotations }: ObjectMeta): boolean => annotations?.['kubernetes.io/config.mirror'] !== undefined;

export interface InstanceLookupDeps {
  hosts: readonly HostState[];
  now: Instant;
  /** Limits the result to instances in this Pod. */
  pod: ObjectMeta | undefined;
  /** Returns a Pod as known to a node's kubelet. */
  podOn(node: string, namespace: string, name: string): KubeObject | undefined;
  clientOf(userAgent: string, credential: Credential): ApiClient;
}

export function listComponentInstances(
  component: string,
  { hosts, now, pod: of, podOn, clientOf }: InstanceLookupDeps,
): ComponentInstance[] {
  const instances = [
    ...findComponentContainers(component, hosts, now, of && !isMirror(of) ? of.uid : undefined),
  ].flatMap(({ host, run, pod: { namespace, name }, container }): ComponentInstance[] => {
    if (of && (of.name !== name || of.namespace !== namespace)) return [];
    const pod = podOn(nodeNameOf(host), namespace, name);
    if (!pod || (of && pod.metadata.uid !== of.uid)) return [];
    const file = (path: string): string | undefined => run.past?.read?.[path] ?? undefined;
    return [
      {
        pod,
        flags: new CommandLine(parseArgvFlags(run.argv), file),
        file,
        argv: run.argv,
        env: run.env,
        since: run.startedAt,
        isDisconnected: run.api?.error !== undefined,
        client: clientOf(component, credentialOf(pod, container)),
        get memory() {
          return run.memory;
        },
        set memory(value) {
          run.memory = value;
        },
        recordRefusal(message) {
          if (message === undefined) delete run.refusal;
          else run.refusal = message;
        },
        log(text) {
          run.pendingLogLines = [...(run.pendingLogLines ?? []), { at: now, text, stream: 'stderr' }];
        },
      },
    ];
  });
  return instances.sort((a, b) => a.since - b.since);
}
