// Explains the programs of add-ons, such as CoreDNS, kube-proxy and flannel, that exit or cannot use the API server.

import { watchesOf } from '#cluster/apiClients/programs.ts';
import { acceptsOwnTokens } from '#cluster/apiServerConnectivity.ts';
import { servingHosts } from '#cluster/profiles/etcdConnection.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import { formatLabels, selectorFromSet } from '#kubernetes/apimachinery/labels.ts';
import { ignoreApiError } from '#kubernetes/apimachinery/status.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { serviceAccountUser } from '#kubernetes/apiserver/users.ts';
import { type ApiConnectionError, commOf } from '#linux/host/index.ts';
import { findLoopbackServer } from '#linux/host/resolvConf.ts';
import { resolvConf } from '#node/kubelet/kubeletFiles.ts';
import { predictProgram } from '#node/kubelet/programs.ts';
import { withSteps } from '../objects.ts';
import { kubectlCommand, locate, logsCommand, printingError, sentence, step } from '../steps.ts';
import type { Answer, Location, Question, Step, WhyContext } from '../types.ts';
import { explainApiClient, explainTokenKeys, findDeniedRequest } from './apiClient.ts';
import { asNewRun, findContainer, findLogFragment, type HostContainer, predictStartError } from './containers.ts';
import { explainMissingModule } from './firewall.ts';
import { locateInPod, locateKubeletSetting, locateMountedFile } from './locations.ts';
import { explainStartError } from './startFailure.ts';

/** The main configuration file of each program whose startup errors are explained here. */
const configFiles: Readonly<Record<string, string>> = {
  coredns: '/etc/coredns/Corefile',
  flanneld: '/etc/kube-flannel/net-conf.json',
  'kube-proxy': '/var/lib/kube-proxy/config.conf',
};

const programOf = ({ run }: HostContainer): string => commOf(run?.argv ?? []);

function findScrapeError({ sync, container, run }: HostContainer): string | undefined {
  const program = run && predictProgram(sync, container, asNewRun(run, sync.now - 60_000));
  // The token of a Pod that is being deleted is no longer valid.
  return ignoreApiError('Unauthorized', () => program?.logs(sync.now))
    ?.map(({ text }) => /x509: [^"]*/.exec(text)?.[0])
    .find(Boolean);
}

const hasFailure = (found: HostContainer): boolean =>
  found.run?.exit
    ? Object.hasOwn(configFiles, programOf(found)) && predictStartError(found) !== undefined
    : found.run?.api?.error !== undefined ||
      (programOf(found) === 'metrics-server' && !isReady(found.sync.pod) && findScrapeError(found) !== undefined);

const findFailingContainer = (pod: Pod, context: WhyContext): HostContainer | undefined =>
  pod.spec.containers.flatMap(({ name }) => findContainer(pod, name, context) ?? []).find(hasFailure);

export const findProgramQuestion = (pod: Pod, context: WhyContext): Question | undefined =>
  findFailingContainer(pod, context) && { about: 'program', pod };

const showLog = ({ sync: { pod } }: HostContainer, key: string, error: string): Step =>
  printingError(
    step(sentence(`controlPlane.${key}`, { pod: pod.metadata.name }), logsCommand(pod, 10), findLogFragment(error)),
  );

/** The default Corefile forwards to the servers in the Pod's resolv.conf, which the kubelet copies from the node. */
function explainForwardingLoop({ sync }: HostContainer, corefile: Location, { client }: WhyContext): Answer {
  const { host, pod } = sync;
  const config = 'kind' in corefile ? client.find('configmaps', corefile.name, corefile.namespace) : undefined;
  const usesResolvConf = /^\s*forward\s.*\/etc\/resolv\.conf/m.test(config?.data?.Corefile ?? '');
  const current = resolvConf(sync);
  const server = findLoopbackServer(host.pods[pod.metadata.uid]?.sandbox?.resolvConf ?? current);
  if (!usesResolvConf || !server || pod.spec.dnsPolicy !== 'Default')
    return { steps: [], cause: { text: sentence('dns.loop'), where: [corefile] } };

  const params = { server, host: host.name, pod: pod.metadata.name };
  if (!findLoopbackServer(current))
    return { steps: [], cause: { text: sentence('dns.oldLoop', params), where: [locate(pod)] } };

  const setting = locateKubeletSetting(host, 'resolv-conf', 'resolvConf');
  return { steps: [], cause: { text: sentence('dns.resolverLoop', params), where: [setting, corefile] } };
}

function explainExit(found: HostContainer, error: string, context: WhyContext): Answer {
  const { host, pod } = found.sync;
  const program = programOf(found);
  if (error.includes('br_netfilter')) return explainMissingModule(host);
  if (error.includes('error retrieving pod spec'))
    return { steps: [], next: { about: 'agent', name: 'kube-proxy', node: pod.spec.nodeName ?? '' } };
  if (program === 'kube-proxy') return explainStartError(found, error, context);

  const file = locateMountedFile(host, pod, found.container, configFiles[program] ?? '');
  if (!file || /no such file|not assigned|in-cluster/.test(error)) return { steps: [] };

  const where: Location[] = [file];
  if (error.includes('plugin/loop')) return explainForwardingLoop(found, file, context);

  if (error.includes('PodCIDR')) where.push({ kind: 'Node', name: pod.spec.nodeName ?? '', field: 'spec.podCIDR' });
  return { steps: [], cause: { text: sentence('controlPlane.rejectedConfig', { program, error }), where } };
}

function explainConnectionError(found: HostContainer, error: ApiConnectionError, context: WhyContext): Answer {
  const { host, pod } = found.sync;
  const program = programOf(found);
  const { state, server } = context.cluster;
  const [serving] = servingHosts(state.hosts);
  if (error.layer === 'authorization') {
    const user = serviceAccountUser(pod.metadata.namespace ?? '', pod.spec.serviceAccountName ?? 'default');
    return { steps: [], next: findDeniedRequest(user, watchesOf(program), context) };
  }

  if (error.layer === 'authentication')
    return serving && !acceptsOwnTokens(server) ? explainTokenKeys(serving) : { steps: [] };
  const url = /"(https:\/\/[^/"]+)/.exec(Object.values(error.requests)[0] ?? '')?.[1] ?? '';
  const source =
    program === 'kube-proxy'
      ? locateMountedFile(host, pod, found.container, '/var/lib/kube-proxy/kubeconfig.conf')
      : undefined;
  if (
    source &&
    'kind' in source &&
    !JSON.stringify(context.client.find('configmaps', source.name, source.namespace)?.data).includes(url)
  )
    return {
      steps: [],
      cause: {
        text: sentence('controlPlane.oldConfig', { pod: pod.metadata.name, name: source.name }),
        where: [locate(pod)],
      },
    };

  if (source || error.layer === 'tls')
    return explainApiClient({ program, host, access: { server: url }, source, error }, context);
  const { hostname, port } = new URL(url || 'https://localhost');
  const ip = found.sync.record.sandbox?.ip ?? '';
  const connection = context.cluster.network
    .from(pod, ip, pod.spec.nodeName)
    .connect(hostname, Number(port || 443), state.sim.now);
  const flow = connection.outcome === 'open' ? undefined : connection.flow;
  return { steps: [], next: flow && { about: 'connection', flow, flows: [flow], pod } };
}

export function explainProgram({ pod }: Question<'program'>, context: WhyContext): Answer {
  const found = findFailingContainer(pod, context);
  if (!found) return { steps: [], state: 'healthy' };
  const exit = found.run?.exit && predictStartError(found);
  if (exit) return withSteps([showLog(found, 'addonExits', exit)], explainExit(found, exit, context));
  const error = found.run?.api?.error;
  if (error)
    return withSteps([showLog(found, 'addonDisconnected', error.cause)], explainConnectionError(found, error, context));
  return {
    steps: [showLog(found, 'scrapeFails', 'x509')],
    cause: {
      text: sentence('controlPlane.kubeletTls'),
      where: [
        locateInPod(pod, 'spec.containers[0].args', context),
        { text: sentence('controlPlane.kubeletCertificates') },
      ],
    },
  };
}

export function explainAgent({ name, node }: Question<'agent'>, context: WhyContext): Answer {
  const { client } = context;
  const daemonSet = client
    .list('daemonsets.apps')
    .find(({ spec }) => spec.template.spec?.containers.some((each) => each.name.includes(name)));
  if (!daemonSet)
    return {
      steps: [step(sentence('controlPlane.noDaemonSet', { name }), 'kubectl get daemonsets -A', /NAME|No resources/)],
      cause: {
        text: sentence('controlPlane.agentMissing', { name }),
        where: [{ kind: 'DaemonSet', name, namespace: name === 'flannel' ? 'kube-flannel' : 'kube-system' }],
      },
    };

  const { namespace = '', uid } = daemonSet.metadata;
  const pod = client
    .list('pods', { namespace })
    .find(({ metadata, spec }) => spec.nodeName === node && metadata.ownerReferences?.some((each) => each.uid === uid));
  if (pod) return { steps: [], next: findProgramQuestion(pod, context) ?? { about: 'pod', pod } };

  const selector = daemonSet.spec.template.spec?.nodeSelector ?? {};
  const params = { name, node, selector: formatLabels(selector) };
  const steps = [step(sentence('controlPlane.noAgentPod', params), kubectlCommand('get', daemonSet), 'NODE SELECTOR')];
  const object = client.get('nodes', node);
  if (selectorFromSet(selector).matches(object.metadata.labels ?? {}))
    return { steps, next: { about: 'workload', object: daemonSet } };

  return {
    steps: [
      ...steps,
      step(sentence('controlPlane.nodeLabels', params), kubectlCommand('get', object, '--show-labels'), 'LABELS'),
    ],
    cause: {
      text: sentence('controlPlane.agentSelector', params),
      where: [locate(daemonSet, 'spec.template.spec.nodeSelector'), locate(object, 'metadata.labels')],
    },
  };
}
