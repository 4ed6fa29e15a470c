// Explains why a node cannot create a Pod's sandbox or pull its images: the resolver, containerd and the CNI plugins.

import { createKubeletContext } from '#cluster/kubeletContext.ts';
import type { Condition, Pod } from '#kubernetes/apis/types.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { type HostState, nodeNameOf, readFile } from '#linux/host/index.ts';
import { lookUpImage } from '#node/containers/registry.ts';
import { findResolverFileError } from '#node/kubelet/kubeletFiles.ts';
import { setUpPodNetwork } from '#node/kubelet/podNetwork.ts';
import { allContainers } from '#node/kubelet/podSyncContext.ts';
import { resolveImageFromHost } from '#node/kubelet/registryConnection.ts';
import { isMemoryTooLowForSandbox } from '#node/kubelet/sandboxErrors.ts';
import { cniConfigDirectory, getActiveCniConfigPath, listCniConfigFiles } from '#node/runtime/cni.ts';
import { getContainerdConfig } from '#node/runtime/configuration.ts';
import { findTaskError } from '#node/runtime/executables.ts';
import { findLimitCause } from '../limits.ts';
import { containerField, describeStep, locatePodField, withSteps } from '../objects.ts';
import { printingError, sentence, step } from '../steps.ts';
import type { Answer, Step, WhyContext } from '../types.ts';
import { showJournal } from './containers.ts';
import { explainBlockedPort } from './firewall.ts';
import { locateInUnit, locateKubeletSetting } from './locations.ts';
import { containerdConfigPath, explainMissingFile, explainRestart } from './units.ts';

/** The Calico operator creates no DaemonSet for an Installation that it rejects. */
function explainMissingPlugin({ client }: WhyContext): Answer {
  const isRejection = ({ type, status }: Condition): boolean => type === 'Degraded' && status === 'True';
  const message = client
    .find('tigerastatuses.operator.tigera.io', 'calico')
    ?.status?.conditions?.find(isRejection)?.message;
  if (!message)
    return {
      steps: [],
      cause: { text: sentence('hosts.noNetworkPlugin'), where: [{ text: sentence('hosts.networkPlugin') }] },
    };
  return {
    steps: [
      printingError(
        step(sentence('hosts.calicoDegraded'), 'kubectl describe tigerastatus calico', 'InvalidConfigurationError'),
      ),
    ],
    cause: {
      text: sentence('hosts.calicoRejects', { message }),
      where: [{ text: sentence('hosts.calicoInstallation') }],
    },
  };
}

const listingWithoutConfig = /total(?![\s\S]*\.(conf|conflist|json)$)|No such file/m;

function explainUnreadCniConfig({ name: host }: HostState, path: string): Answer {
  return {
    steps: [step(sentence('hosts.cniPresent', { host, path }), `sudo ls -l ${quoteWord(path)}`, '', host)],
    cause: { text: sentence('hosts.cniUnread', { host, path }), where: [{ host, path: 'containerd.service' }] },
  };
}

/** Returns undefined if containerd has loaded a network configuration. */
export function explainCniConfig(host: HostState, context: WhyContext): Answer | undefined {
  if (host.runtime === 'hollow' || getActiveCniConfigPath(host, context.cluster.now)) return undefined;
  const [path] = host.cni?.files ?? [];
  const params = { host: host.name, directory: cniConfigDirectory, path: path ?? '' };
  if (path)
    return {
      steps: [showJournal(host, 'containerd', sentence('hosts.cniRejected', params), 'cni config', 'cni')],
      cause: { text: sentence('hosts.cniInvalid', params), where: [{ host: host.name, path }] },
    };

  const [unread] = listCniConfigFiles(host);
  if (unread) return explainUnreadCniConfig(host, unread);

  const steps = [
    step(sentence('hosts.noCniConfig', params), `sudo ls -l ${cniConfigDirectory}`, listingWithoutConfig, host.name),
  ];
  const daemonSet = context.client
    .list('daemonsets.apps')
    .find(({ spec }) => spec.template.spec?.volumes?.some(({ hostPath }) => hostPath?.path.startsWith('/etc')));
  if (!daemonSet) return withSteps(steps, explainMissingPlugin(context));
  const pod = context.client
    .list('pods')
    .find(
      ({ metadata, spec }) =>
        spec.nodeName === nodeNameOf(host) && metadata.ownerReferences?.[0]?.uid === daemonSet.metadata.uid,
    );
  if (!pod) return { steps, next: { about: 'workload', object: daemonSet } };
  if (pod.status?.phase === 'Pending') return { steps, next: { about: 'pod', pod } };
  return {
    steps,
    cause: {
      text: sentence('hosts.cniMissing', { ...params, pod: pod.metadata.name }),
      where: [{ host: host.name, path: cniConfigDirectory }],
    },
  };
}

/** Returns undefined unless an image that exists cannot be pulled. */
function explainRegistryConnection(host: HostState, image: string, context: WhyContext): Answer | undefined {
  const pulled = resolveImageFromHost(host, image, createKubeletContext(host, context.cluster));
  if (!('error' in pulled) || !('digest' in lookUpImage(image))) return undefined;

  const params = { host: host.name, server: /lookup \S+ on ([\d.]+)/.exec(pulled.error)?.[1] ?? '' };
  const steps = [
    printingError(step(sentence('hosts.pullFails', params), `sudo crictl pull ${image}`, /dial tcp/, host.name)),
  ];
  if (pulled.error.includes('proxyconnect'))
    return {
      steps,
      cause: { text: sentence('hosts.proxy', params), where: [locateInUnit(host, 'containerd', 'HTTPS_PROXY')] },
    };

  const [, ip] = /dial tcp ([\d.]+):443/.exec(pulled.error) ?? [];
  if (ip) return withSteps(steps, explainBlockedPort(host.facts.address, ip, 443, context) ?? { steps: [] });
  if (!params.server || host.kernel?.filter) return { steps };

  const isStub = params.server === '127.0.0.53';
  return {
    steps: [...steps, step(sentence('hosts.resolver', params), 'cat /etc/resolv.conf', /^/, host.name)],
    cause: {
      text: sentence('hosts.resolverDown', params),
      where: [{ host: host.name, path: isStub ? 'systemd-resolved.service' : '/etc/resolv.conf' }],
    },
  };
}

function explainNetworkSetup(host: HostState, context: WhyContext): [string, Answer] | undefined {
  const result = setUpPodNetwork(host, createKubeletContext(host, context.cluster));
  if (!('error' in result)) return undefined;

  const plugin = /failed to find plugin "([^"]+)"/.exec(result.error)?.[1];
  const config = { host: host.name, path: getActiveCniConfigPath(host, context.cluster.now) ?? cniConfigDirectory };
  if (plugin) return ['failed to find plugin', explainMissingFile(host, `/opt/cni/bin/${plugin}`, config)];

  const cause = findLimitCause(result.error.split('failed (add): '));
  if (!result.error.includes('subnet.env')) return ['failed (add)', { steps: [], ...(cause && { cause }) }];

  return ['subnet.env', { steps: [], next: { about: 'agent', name: 'flannel', node: nodeNameOf(host) } }];
}

function explainLowMemory(pod: Pod, context: WhyContext): Answer {
  const container = pod.spec.resources?.limits?.memory === undefined ? pod.spec.containers[0] : undefined;
  const limit = String((container ?? pod.spec).resources?.limits?.memory);
  const field = `${container ? `${containerField(pod, container)}.` : ''}resources.limits.memory`;
  const text =
    container && limit.endsWith('m')
      ? sentence('exits.milliBytes', { container: container.name, limit })
      : sentence('hosts.sandboxMemory', { limit });
  return { steps: [], cause: { text, where: [locatePodField(pod, field, context)] } };
}

/** Returns a part of the runtime's error, and its explanation. */
function explainSandboxError(host: HostState, pod: Pod, context: WhyContext): [string, Answer] | undefined {
  const resolverError = findResolverFileError(host);
  if (resolverError)
    return [
      resolverError,
      explainMissingFile(
        host,
        /^open (\S+):/.exec(resolverError)?.[1] ?? '',
        locateKubeletSetting(host, 'resolv-conf', 'resolvConf'),
      ),
    ];
  const { sandboxImage: image } = getContainerdConfig(host);
  if (!('digest' in lookUpImage(image))) {
    const isFixed = !readFile(host, containerdConfigPath)?.includes(image);
    const where = [{ host: host.name, path: containerdConfigPath, field: 'sandbox' }];
    const shown = step(
      sentence('hosts.sandboxImage', { image }),
      `sudo grep -n sandbox ${containerdConfigPath}`,
      image,
      host.name,
    );
    const answer = isFixed
      ? { steps: [], cause: explainRestart(host, 'containerd', containerdConfigPath) }
      : { steps: [shown], cause: { text: sentence('hosts.noSandboxImage', { image }), where } };
    return ['sandbox image', answer];
  }
  const taskError = findTaskError(host, '');
  if (taskError) {
    const program = taskError.includes('"runc"') ? 'runc' : 'containerd-shim-runc-v2';
    const params = { program, host: host.name };
    const steps = [step(sentence('hosts.noProgram', params), `ls -l /usr/bin/${program}*`, program, host.name)];
    return [
      'failed to create containerd task',
      {
        steps,
        cause: {
          text: sentence('hosts.programMissing', params),
          where: [{ host: host.name, path: `/usr/bin/${program}` }],
        },
      },
    ];
  }
  if (isMemoryTooLowForSandbox(pod.spec)) return ['OOM-killed', explainLowMemory(pod, context)];
  return pod.spec.hostNetwork || !getActiveCniConfigPath(host, context.cluster.now)
    ? undefined
    : explainNetworkSetup(host, context);
}

/** Returns undefined if nothing on the host prevents the Pod from getting its sandbox and its images. */
export function explainPodSetup(host: HostState, pod: Pod, context: WhyContext): Answer | undefined {
  const record = host.pods[pod.metadata.uid];
  if (!record || host.runtime === 'hollow') return undefined;
  const show = (key: string, evidence: string): Step[] => {
    const text = sentence(key, { pod: pod.metadata.name, host: host.name });
    return record.manifest ? [] : [printingError(describeStep(text, pod, evidence))];
  };
  if (!record.sandbox) {
    const [evidence, answer] = (record.mounted && explainSandboxError(host, pod, context)) || [];
    return evidence && answer ? withSteps(show('hosts.noSandbox', evidence), answer) : undefined;
  }
  const waiting = allContainers(pod.spec).find(({ name }) =>
    /ImagePull/.test(record.containers[name]?.waiting.reason ?? ''),
  );
  const answer = waiting?.image ? explainRegistryConnection(host, waiting.image, context) : undefined;
  return answer && withSteps(show('hosts.noImage', 'ImagePull'), answer);
}
