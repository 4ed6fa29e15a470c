// Access to the programs in a host's containers for runtime clients other than the kubelet. Works whether or not the
// kubelet is running.
import type { Json } from '#lib/json.ts';
import type { HostState } from '#linux/host/index.ts';
import { podForRecord } from './catchUp.ts';
import {
  attachToContainer,
  type ContainerAttachResult,
  type ExecRequest,
  execIn,
  type KubeletExecResult,
} from './exec.ts';
import { forwardToPodPort } from './forward.ts';
import { createManualContainer, createManualSandbox, startManualContainer } from './manualContainers.ts';
import { createPodSyncContext, type KubeletContext, type PodSyncContext } from './podSyncContext.ts';
import { type LoadMeter, measureNodeUsage, type NodeUsage } from './usage.ts';

export interface ContainerEngine {
  exec(uid: string, container: string, request: ExecRequest): KubeletExecResult;
  attach(uid: string, container: string, request: Omit<ExecRequest, 'command'>): ContainerAttachResult;
  forward(uid: string, port: number, data: string): string;
  usage(): NodeUsage;
  /** Create a sandbox, create a container in it, and start it, all bypassing the kubelet. */
  runSandbox(config: Json): string;
  createContainer(uid: string, config: Json): void;
  startContainer(uid: string, name: string): string | undefined;
}

export function createContainerEngine(host: HostState, context: KubeletContext, load: LoadMeter): ContainerEngine {
  const syncContextFor = (uid: string): PodSyncContext | undefined => {
    const record = host.pods[uid];
    const pod = record && podForRecord(host, record, context);
    return pod && createPodSyncContext(host, pod, record, context);
  };
  return {
    exec: (uid, container, request) => execIn(syncContextFor(uid), container, request),
    attach: (uid, container, request) => attachToContainer(syncContextFor(uid), container, request),
    forward(uid, port, data) {
      const pod = syncContextFor(uid)?.pod;
      return pod ? forwardToPodPort(host, pod, port, data, context) : '';
    },
    runSandbox: (config) => createManualSandbox(host, context, config),
    createContainer: (uid, config) => createManualContainer(host, context, uid, config),
    startContainer: (uid, name) => startManualContainer(host, context, uid, name),
    usage: () => measureNodeUsage({ host, context, now: context.now }, load),
  };
}
