// Reconstructs the network traffic of the kubelet's probes. Probes whose result cannot change are not simulated, but
// must still appear in packet captures.

import type { Container, Probe, TCPSocketAction } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import { type ContainerSlot, type HostState, nodeNameOf } from '#linux/host/index.ts';
import { podForRecord } from './catchUp.ts';
import { buildHttpGetRequest, resolveContainerPort } from './httpGet.ts';
import {
  allContainers,
  createPodSyncContext,
  isRunning,
  type KubeletContext,
  type PodSyncContext,
} from './podSyncContext.ts';

function probesOf({ startupProbe, readinessProbe, livenessProbe }: Container, { probes }: ContainerSlot): Probe[] {
  const isStarting = startupProbe && !probes.startup?.passed;
  return (isStarting ? [startupProbe] : [readinessProbe, livenessProbe]).filter((probe): probe is Probe =>
    Boolean(probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc),
  );
}

function buildProbeConnection(
  sync: PodSyncContext,
  container: Container,
  { httpGet, tcpSocket, grpc }: Probe,
  at: Instant,
): NetworkFlow {
  const { host, context, record } = sync;
  const { host: named, port }: TCPSocketAction = httpGet ?? tcpSocket ?? grpc!;
  const destination = { ip: named || (record.sandbox?.ip ?? ''), port: resolveContainerPort(container, port) };
  const client = host.facts.address;
  const reach = context.network?.(undefined, client, nodeNameOf(host));
  const found = (reach?.unseen ?? reach)?.connect(destination.ip, destination.port, at) ?? { outcome: 'refused' };
  const request = httpGet && buildHttpGetRequest(sync, container, httpGet, 'probe');
  const answer =
    request && found.outcome === 'open' ? found.listener.respond?.({ ...request, isImagined: true }) : undefined;
  const headers = { ...request?.headers, Connection: 'close' };
  return {
    at,
    protocol: 'TCP',
    client,
    destination,
    outcome: found.outcome,
    exchanges: request && answer ? [{ request: { ...request, headers }, answer }] : [],
  };
}

/** The probe connections after `from`, up to and including `until`. */
export function probeTrafficBetween(
  host: HostState,
  context: KubeletContext,
  from: Instant,
  until: Instant,
): NetworkFlow[] {
  if (host.units.kubelet?.active !== 'active' || host.runtime === 'hollow') return [];
  return Object.values(host.pods).flatMap((record) => {
    const pod = podForRecord(host, record, context);
    const sync = pod && createPodSyncContext(host, pod, record, context);
    return (sync ? allContainers(sync.spec) : []).flatMap((container) => {
      const slot = getOwn(record.containers, container.name);
      if (!sync || !slot?.run || !isRunning(slot, context.now)) return [];
      const { startedAt } = slot.run;
      return probesOf(container, slot).flatMap((probe) => {
        const first = startedAt + (probe.initialDelaySeconds ?? 0) * 1000 + 1000;
        const period = (probe.periodSeconds ?? 10) * 1000;
        const connections: NetworkFlow[] = [];
        for (let at = first + Math.max(0, Math.floor((from - first) / period) + 1) * period; at <= until; at += period)
          connections.push(buildProbeConnection(sync, container, probe, at));
        return connections;
      });
    });
  });
}
