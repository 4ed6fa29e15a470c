// Sandboxes and containers that the user creates directly in the container runtime. The kubelet does not know their Pod
// and stops them as soon as it sees them.

import type { Container, Pod } from '#kubernetes/apis/types.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { seededHex, seededUuid } from '#lib/sim/index.ts';
import type { ContainerSlot, HostPod, HostState } from '#linux/host/index.ts';
import { isStartFailure } from '../containers/index.ts';
import { recordProgramOutcome } from './containerWorker.ts';
import { setUpPodNetwork } from './podNetwork.ts';
import { createPodSyncContext, type KubeletContext, type PodSyncContext } from './podSyncContext.ts';
import { prepareRun } from './programs.ts';
import { buildContainerConfig, buildSandboxConfig } from './runtimeConfig.ts';

const syncContextFor = (
  host: HostState,
  context: KubeletContext,
  record: HostPod,
  { labels, annotations }: Pick<Pod['metadata'], 'labels' | 'annotations'>,
  containers: Container[],
): PodSyncContext => {
  const { name, namespace, uid } = record;
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, uid, ...(labels ? { labels } : {}), ...(annotations ? { annotations } : {}) },
    spec: { containers },
  };
  return createPodSyncContext(host, pod, record, context);
};

/** Creates a sandbox and returns the Pod's UID. */
export function createManualSandbox(host: HostState, context: KubeletContext, config: Json): string {
  const { now, seed } = context;
  const { name, namespace, uid = seededUuid(seed, 'by hand', name, now) } = config.metadata;
  const record: HostPod = {
    uid,
    namespace,
    name,
    made: { logs: config.log_directory ?? '' },
    seenAt: now,
    containers: {},
    since: {},
  };
  const network = setUpPodNetwork(host, context);
  const id = seededHex(seed, 'sandbox', uid, now);
  const sync = syncContextFor(host, context, record, config, []);
  sync.runtime.runPodSandbox(record, {
    id,
    readyAt: now,
    ip: 'ip' in network ? network.ip : '',
    config: buildSandboxConfig(sync),
  });

  host.pods[uid] = record;
  return uid;
}

const createSlot = (): ContainerSlot => ({ restarts: 0, waiting: { reason: '' }, probes: {} });

/** Creates a container without starting it. */
export function createManualContainer(
  host: HostState,
  context: KubeletContext,
  uid: string,
  { metadata, image, command, args, working_dir: workingDir, log_path: log, envs = [], ...rest }: Json,
): void {
  const record = host.pods[uid] as HostPod;
  const container = { name: metadata.name, image: image.image, command, args, workingDir, ...rest };
  const sync = syncContextFor(host, context, record, {}, [container]);
  const slot = createSlot();
  const { run } = prepareRun(
    sync,
    container,
    slot,
    Object.fromEntries(envs.map(({ key, value }: { key: string; value: string }) => [key, value])),
  );
  sync.runtime.createContainer(slot, {
    ...run,
    log: log && record.made?.logs ? `${record.made.logs}/${log}` : '',
    config: buildContainerConfig(sync, container, metadata.attempt ?? 0),
  });
  record.containers[container.name] = slot;
}

/** Starts the container. Returns the error message if it fails to start. */
export function startManualContainer(
  host: HostState,
  context: KubeletContext,
  uid: string,
  name: string,
): string | undefined {
  const record = host.pods[uid] as HostPod;
  const run = getOwn(record.containers, name)?.run;
  if (!run) return undefined;

  const container = { name, image: run.image, command: run.argv };
  const sync = syncContextFor(host, context, record, {}, [container]);
  const { run: prepared, started } = prepareRun(sync, container, createSlot(), run.env);
  if (started && isStartFailure(started)) {
    sync.runtime.startContainer(record, name, { error: started.startError });
    return started.startError;
  }

  sync.runtime.startContainer(record, name, { process: prepared });
  if (started) recordProgramOutcome(sync, run, started);
  return undefined;
}
