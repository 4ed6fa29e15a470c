// Explains a static Pod that does not work, from the state of its host, because the API server may be down.

import { readApiServerFlags } from '#cluster/serverFlags.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { findHostOfNode, type HostState, nodeNameOf } from '#linux/host/index.ts';
import { lookUpImage } from '#node/containers/registry.ts';
import type { PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { runProbe } from '#node/kubelet/probes.ts';
import { predictProgram } from '#node/kubelet/programs.ts';
import { type StaticPod, staticPodsOf } from '#node/kubelet/staticPods.ts';
import { findPluginMountBlocker, volumeSourceOf } from '#node/kubelet/volumePlugins.ts';
import { withSteps } from '../objects.ts';
import { explainExit } from '../pods/exits.ts';
import { explainProbes as explainPodProbes, isFailingProbe } from '../pods/probes.ts';
import { printingError, sentence, step } from '../steps.ts';
import type { Answer, Location, Question, WhyContext } from '../types.ts';
import { explainCandidate } from './components.ts';
import {
  asNewRun,
  findContainer,
  findPodOnHost,
  type HostContainer,
  predictStartError,
  showContainerLog,
  showExitedContainer,
  showJournal,
} from './containers.ts';
import { explainEmptyDatabase, explainEtcdConnection, explainMemberExit } from './etcd.ts';
import { explainMissingPod, explainRejection } from './manifest.ts';
import { explainPodSetup } from './sandbox.ts';
import { explainStartError } from './startFailure.ts';
import { explainRuntime, explainUnit } from './units.ts';

const probeFields = ['startupProbe', 'livenessProbe', 'readinessProbe'] as const;

const locateField = ({ host, record }: PodSyncContext, field: string): Location[] => [
  { host: host.name, path: record.manifest ?? '', field },
];

function explainVolumes(sync: PodSyncContext): Answer | undefined {
  for (const [i, volume] of (sync.spec.volumes ?? []).entries()) {
    const { name, hostPath } = volume;
    const message = findPluginMountBlocker(
      { name, isPersistent: false, ...volumeSourceOf(volume) },
      name,
      sync,
    )?.message;
    if (!message || !hostPath) continue;
    const params = { name, path: hostPath.path, type: hostPath.type ?? '' };
    return {
      steps: [
        step(
          sentence('controlPlane.volumeFails', params),
          `sudo ls -ld ${quoteWord(hostPath.path)}`,
          hostPath.path,
          sync.host.name,
        ),
      ],
      cause: {
        text: sentence('controlPlane.hostPath', params),
        where: [...locateField(sync, `spec.volumes[${i}].hostPath`), { host: sync.host.name, path: hostPath.path }],
      },
    };
  }
  return undefined;
}

function explainImage({ sync, container: { name, image = '' }, slot }: HostContainer): Answer | undefined {
  if (!/Image/.test(slot?.waiting.reason ?? '') || 'digest' in lookUpImage(image)) return undefined;
  return {
    steps: [
      showJournal(sync.host, 'kubelet', sentence('controlPlane.noImage', { name }), 'mage', '-i image'),
      step(
        sentence('controlPlane.image', { image }),
        `sudo grep image: ${quoteWord(sync.record.manifest ?? '')}`,
        image,
        sync.host.name,
      ),
    ],
    cause: { text: sentence('controlPlane.wrongImage', { image }), where: locateField(sync, 'image') },
  };
}

/** Explains a container that the runtime could not start, or that the kernel killed. */
function explainRuntimeExit({ sync, container, run }: HostContainer): Answer | undefined {
  const { reason, message = '' } = run?.exit ?? {};
  const { host, record } = sync;
  const params = {
    name: container.name,
    command: run?.argv[0] ?? '',
    limit: container.resources?.limits?.memory ?? '',
  };
  const inspect = (key: string, evidence: string) =>
    printingError(
      step(
        sentence(`controlPlane.${key}`, params),
        `sudo crictl inspect $(sudo crictl ps -q --state exited --name '^${container.name}$' | head -n 1) | grep -e reason -e message`,
        evidence,
        host.name,
      ),
    );
  if ((reason === 'OOMKilled' || message.includes('OOM-killed')) && params.limit)
    return {
      steps: [
        inspect('killed', 'OOM'),
        step(
          sentence('controlPlane.limit', params),
          `sudo grep -A4 resources: ${quoteWord(record.manifest ?? '')}`,
          'memory',
          host.name,
        ),
      ],
      cause: { text: sentence('controlPlane.lowLimit', params), where: locateField(sync, 'resources.limits.memory') },
    };

  if (reason !== 'StartError') return undefined;
  const steps = [inspect('notStarted', 'StartError')];
  return message.includes('exec: ')
    ? { steps, cause: { text: sentence('controlPlane.wrongCommand', params), where: locateField(sync, 'command') } }
    : { steps };
}

function explainProbes({ sync, container, run }: HostContainer): Answer | undefined {
  const ports = run && predictProgram(sync, container, asNewRun(run, sync.now))?.ports.map(({ port }) => port);
  for (const field of probeFields) {
    const target = (container[field]?.httpGet ?? container[field]?.tcpSocket)?.port;
    const port = container.ports?.find(({ name }) => name === target)?.containerPort ?? target;
    if (!ports || typeof port !== 'number' || ports.includes(port)) continue;
    const params = { name: container.name, field, port, ports: ports.join(', ') || '<none>' };
    return {
      steps: [
        step(
          sentence('controlPlane.probe', params),
          `sudo grep -n -i port ${quoteWord(sync.record.manifest ?? '')}`,
          String(port),
          sync.host.name,
        ),
      ],
      cause: {
        text: sentence('controlPlane.probePort', params),
        where: [...locateField(sync, field), ...locateField(sync, 'command')],
      },
    };
  }
  return undefined;
}

/** Explains a probe of a running component that reaches the right port, but fails. */
function explainProbeResult({ sync, container, run }: HostContainer, { cluster }: WhyContext): Answer | undefined {
  const { host, record } = sync;
  const program = run && !run.exit && isFailingProbe(sync, container) && predictProgram(sync, container, run);
  if (!program) return undefined;
  for (const field of probeFields) {
    const probe = container[field];
    const problem = probe && runProbe(sync, container, probe, program).problem;
    if (!problem) continue;
    const params = { name: container.name, field, problem };
    const steps = [
      step(
        sentence('controlPlane.probeFails', params),
        `sudo grep -A8 ${field} ${quoteWord(record.manifest ?? '')}`,
        field,
        host.name,
      ),
    ];
    if (problem.includes('401') && !readApiServerFlags([host, ...cluster.state.hosts]).anonymousAuth) {
      const flag = run.argv.some((each) => each.startsWith('--anonymous-auth'))
        ? '--anonymous-auth'
        : '--authorization-mode';
      return {
        steps,
        cause: {
          text: sentence('controlPlane.anonymousProbes', { flag }),
          where: [...locateField(sync, flag), ...locateField(sync, field)],
        },
      };
    }
    // Other results can mean that the component is starting, or depends on something that is down.
    const isMisdirected = /statuscode: 40[04]|gave HTTP response/.test(problem);
    return isMisdirected
      ? { steps, cause: { text: sentence('controlPlane.wrongProbe', params), where: locateField(sync, field) } }
      : { steps };
  }
  return undefined;
}

function explainContainer(found: HostContainer, context: WhyContext): Answer | undefined {
  const {
    sync: { host, now },
    container: { name },
    run,
  } = found;
  const early = explainImage(found);
  if (early || !run) return early;

  // The mirror Pod of an application shows the same as any other Pod.
  if (!/^(kube-|etcd$)/.test(name) && context.cluster.transport)
    return explainPodProbes(found.sync, found.container, context) ?? explainExit(found.sync, found.container, context);
  const hasExited = run.exit !== undefined && run.exit.at <= now;
  const exited = hasExited ? [showExitedContainer(host, name)] : [];
  const killed = explainRuntimeExit(found);
  if (killed) return withSteps(exited, killed);

  const error = run.exit && predictStartError(found);
  if (error)
    return withSteps(
      [...exited, showContainerLog(host, name, sentence('controlPlane.exitsAtStart', { name }), error)],
      explainStartError(found, error, context),
    );

  const answer =
    (name === 'kube-apiserver' ? explainEtcdConnection({ host, arguments: run.argv }, context) : undefined) ??
    (name === 'etcd' ? (explainMemberExit(found) ?? explainEmptyDatabase(host, context)) : undefined) ??
    explainCandidate(found, context) ??
    explainProbes(found) ??
    explainProbeResult(found, context);
  if (answer) return withSteps(exited, answer);

  return hasExited ? { steps: exited, state: 'starting' } : undefined;
}

function explainPod(host: HostState, manifest: StaticPod, context: WhyContext): Answer | undefined {
  const { pod } = manifest;
  const sync = findPodOnHost(pod, context);
  if (!sync || sync.record.failed) return explainRejection(host, manifest, context) ?? { steps: [], state: 'starting' };
  if (
    !pod.spec.hostNetwork &&
    /^(kube-apiserver|etcd)-/.test(pod.metadata.name) &&
    pod.metadata.namespace === 'kube-system'
  ) {
    const text = sentence('controlPlane.noHostNetwork', { pod: pod.metadata.name });
    return {
      steps: [step(text, `sudo grep -c 'hostNetwork: true' ${quoteWord(manifest.path)}`, /^0$/m, host.name)],
      cause: { text, where: locateField(sync, 'spec.hostNetwork') },
    };
  }
  const containers = pod.spec.containers.flatMap(({ name }) => findContainer(pod, name, context) ?? []);
  return (
    (sync.record.mounted ? undefined : explainVolumes(sync)) ??
    explainPodSetup(host, pod, context) ??
    containers.map((found) => explainContainer(found, context)).find(Boolean) ??
    (containers.some(({ run }) => !run) ? { steps: [], state: 'starting' } : undefined)
  );
}

export function explainStaticPod({ host: hostName, name }: Question<'staticPod'>, context: WhyContext): Answer {
  const host = context.cluster.state.hosts.find((each) => each.name === hostName);
  if (!host) return { steps: [] };
  if (host.awayUntil !== undefined) return { steps: [], state: 'starting' };

  const manifest = staticPodsOf(host).find(({ pod }) => pod.metadata.name === `${name}-${nodeNameOf(host)}`);
  const answer = manifest ? explainPod(host, manifest, context) : explainMissingPod(host, name);
  if (!answer) return { steps: [], state: 'healthy' };

  // A container that runs does not need the kubelet, but nothing starts without it.
  const isExplained = manifest && findPodOnHost(manifest.pod, context) && !answer.state;
  return (isExplained ? undefined : (explainUnit(host, 'kubelet', context) ?? explainRuntime(host, context))) ?? answer;
}

export function explainMirrorPod({ pod }: Question<'mirrorPod'>, context: WhyContext): Answer {
  const node = pod.spec.nodeName ?? '';
  const host = findHostOfNode(context.cluster.state.hosts, node);
  if (!host) return { steps: [] };
  const answer = explainStaticPod(
    { about: 'staticPod', host: host.name, name: pod.metadata.name.slice(0, -node.length - 1) },
    context,
  );
  const isPodReady = isReady(pod);
  return answer.state === 'healthy' && !isPodReady ? { steps: [], next: { about: 'node', name: node } } : answer;
}
