// Explains a node that is not ready or cannot run a Pod: its kubelet, its runtime, its network and its resources.

import { servingHosts } from '#cluster/profiles/etcdConnection.ts';
import { commandLineFor } from '#cluster/profiles/programs.ts';
import type { Node, Pod } from '#kubernetes/apis/types.ts';
import { deepEqual } from '#lib/json.ts';
import { type ApiConnectionError, findHostOfNode, type HostState, nodeNameOf, rootDiskOf } from '#linux/host/index.ts';
import { evictionThresholdsOf } from '#node/kubelet/allocatable.ts';
import { loadKubeletClient } from '#node/kubelet/clientConfig.ts';
import { getKubeletSetting, kubeletFlagsOf } from '#node/kubelet/settings.ts';
import { describeStep, withSteps } from '../objects.ts';
import { printingError, sentence, step } from '../steps.ts';
import type { Answer, Question, Step, WhyContext } from '../types.ts';
import { explainApiClient, locateFlag, showFlag } from './apiClient.ts';
import { showJournal } from './containers.ts';
import { locateInUnit, locateKubeletSetting, showSetting } from './locations.ts';
import { findProgramQuestion } from './program.ts';
import { explainCniConfig, explainPodSetup } from './sandbox.ts';
import { explainRestart, explainRuntime, explainUnit } from './units.ts';

function explainNodeName(host: HostState, name: string): Answer {
  const where = locateInUnit(host, 'kubelet', '--hostname-override');
  const params = { name, actual: nodeNameOf(host) };
  return {
    steps: [step(sentence('hosts.otherName', params), 'ps -ef | grep hostname-override', params.actual, host.name)],
    cause: { text: sentence('hosts.wrongName', params), where: [where] },
  };
}

function explainKubeletClient(host: HostState, error: ApiConnectionError, context: WhyContext): Answer {
  const { now, state } = context.cluster;
  const [server] = servingHosts(state.hosts);
  const path = kubeletFlagsOf(host).get('kubeconfig');
  if (!path)
    return {
      steps: [],
      cause: {
        text: sentence('hosts.standalone', { host: host.name }),
        where: [{ host: host.name, path: 'kubelet.service', field: '--kubeconfig' }],
      },
    };

  const steps = [showJournal(host, 'kubelet', sentence(`hosts.${error.layer}Error`, { host: host.name }), error.cause)];
  const { access } = host.kubeletClient ?? {};
  if (!deepEqual(loadKubeletClient(host, now).access, access))
    return { steps, cause: explainRestart(host, 'kubelet', path) };

  const modes = server && commandLineFor('kube-apiserver', [server]).text('authorization-mode');
  if (error.layer === 'authorization' && server && modes && !modes.split(',').includes('Node'))
    return {
      steps: [...steps, showFlag(server, 'kube-apiserver', 'authorization-mode', modes)],
      cause: {
        text: sentence('hosts.noNodeAuthorizer', { modes }),
        where: [locateFlag(server, 'kube-apiserver', 'authorization-mode')],
      },
    };

  return withSteps(
    steps,
    explainApiClient({ program: 'kubelet', host, access, source: { host: host.name, path }, error }, context),
  );
}

const largeFileBytes = 1024 ** 3;

function explainPressure(host: HostState): Answer | undefined {
  const pressure = host.diskPressure ?? host.memoryPressure;
  if (!pressure) return undefined;
  if (pressure.relieved !== undefined) return { steps: [], state: 'starting' };

  const signal = host.diskPressure ? 'nodefs.available' : 'memory.available';
  const threshold = evictionThresholdsOf(host)[signal] ?? evictionThresholdsOf(host)['imagefs.available'] ?? '';
  const params = { host: host.name, signal, threshold };
  const steps = [
    step(
      sentence('hosts.belowThreshold', params),
      host.diskPressure ? 'df -h /' : 'free -h',
      /Avail|available/,
      host.name,
    ),
  ];
  const [path] =
    Object.entries(host.files)
      .filter(([, { size = 0 }]) => size >= largeFileBytes)
      .sort(([, a], [, b]) => (b.size ?? 0) - (a.size ?? 0))[0] ?? [];
  const { size, available } = rootDiskOf(host);
  if (host.diskPressure && path && available < size / 4)
    return {
      steps: [
        ...steps,
        step(sentence('hosts.largeFile', { path }), 'sudo find / -xdev -type f -size +500M', path, host.name),
      ],
      cause: { text: sentence('hosts.diskFull', { ...params, path }), where: [{ host: host.name, path }] },
    };

  if (getKubeletSetting(host, 'eviction-hard', 'evictionHard') === undefined) return { steps };
  const where = locateKubeletSetting(host, 'eviction-hard', 'evictionHard');
  return {
    steps: [...steps, showSetting(sentence('hosts.thresholdSet', params), where, /eviction/, '-A4')],
    cause: { text: sentence('hosts.threshold', params), where: [where, { text: sentence('hosts.usage', params) }] },
  };
}

function explainPodLimit(host: HostState, node: Node, { client }: WhyContext): Answer | undefined {
  const limit = getKubeletSetting(host, 'max-pods', 'maxPods');
  const pods = client
    .list('pods')
    .filter(
      ({ spec, status }) =>
        spec.nodeName === node.metadata.name && ['Pending', 'Running'].includes(status?.phase ?? ''),
    );
  if (!limit || pods.length < Number(limit)) return undefined;
  const where = locateKubeletSetting(host, 'max-pods', 'maxPods');
  const params = { host: host.name, limit };
  return {
    steps: [showSetting(sentence('hosts.podLimit', params), where, where.field ?? '')],
    cause: { text: sentence('hosts.maxPods', params), where: [where] },
  };
}

/** Returns undefined if the kubelet runs and can use its runtime and the API server. */
export const explainKubelet = (host: HostState, context: WhyContext): Answer | undefined =>
  host.awayUntil !== undefined
    ? { steps: [], state: 'starting' }
    : (explainUnit(host, 'kubelet', context) ??
      explainRuntime(host, context) ??
      (host.apiError && explainKubeletClient(host, host.apiError, context)));

/** For a host without a Node. Returns undefined unless its running kubelet has registered one before. */
export function explainLostNode(host: HostState): Answer | undefined {
  const { kubelet } = host.units;
  const registers = String(getKubeletSetting(host, 'register-node', 'registerNode')) !== 'false';
  if (!registers || kubelet?.active !== 'active' || host.registeredStart !== kubelet.since) return undefined;
  const params = { host: host.name, name: nodeNameOf(host) };
  return {
    steps: [showJournal(host, 'kubelet', sentence('hosts.nodeNotFound', params), 'error getting node')],
    cause: { text: sentence('hosts.nodeDeleted', params), where: [{ host: host.name, path: 'kubelet.service' }] },
  };
}

function describeCondition(node: Node | undefined): Step[] {
  const condition = node?.status?.conditions?.findLast(
    ({ type, status }) => (type === 'Ready') !== (status === 'True') && (type === 'Ready' || type.endsWith('Pressure')),
  );
  if (!node || !condition) return [];
  const params = { name: node.metadata.name, type: condition.type };
  const readiness = condition.status === 'Unknown' ? 'hosts.silent' : 'hosts.notReady';
  const text = sentence(condition.type === 'Ready' ? readiness : 'hosts.condition', params);
  return [printingError(describeStep(text, node, condition.reason ?? condition.type))];
}

export function explainNode({ name, pod }: Question<'node'>, context: WhyContext): Answer {
  const { hosts } = context.cluster.state;
  const node = context.client.find('nodes', name);
  const steps = describeCondition(node);
  const renamed = hosts.find((each) => each.name === name && nodeNameOf(each) !== name);
  if (renamed) return withSteps(steps, explainNodeName(renamed, name));

  const host = findHostOfNode(hosts, name);
  if (!host) return { steps };

  const answer =
    explainKubelet(host, context) ??
    (node ? undefined : explainLostNode(host)) ??
    (pod?.spec.hostNetwork && pod.spec.nodeName ? undefined : explainCniConfig(host, context)) ??
    explainPressure(host) ??
    (pod?.spec.nodeName ? explainPodSetup(host, pod, context) : undefined) ??
    (pod && node ? explainPodLimit(host, node, context) : undefined);
  if (answer) return withSteps(steps, answer);

  return { steps, state: steps.length > 0 ? 'starting' : 'healthy' };
}

/** Returns a question if the node of a scheduled Pod that is not ready, or the Pod's add-on program, is at fault. */
export function findHostQuestion(pod: Pod, context: WhyContext): Question | undefined {
  const name = pod.spec.nodeName ?? '';
  const { hosts } = context.cluster.state;
  const host = findHostOfNode(hosts, name);
  const question = { about: 'node', name, pod } as const;
  if (!host) return hosts.some((each) => each.name === name) ? question : undefined;

  const lacksNetwork =
    !pod.spec.hostNetwork && !host.pods[pod.metadata.uid]?.sandbox && explainCniConfig(host, context);
  if (explainKubelet(host, context) || lacksNetwork || explainPodSetup(host, pod, context)) return question;

  return findProgramQuestion(pod, context);
}
