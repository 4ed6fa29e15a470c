// Explains why the API server cannot reach a kubelet for logs and exec, or the server behind an APIService.
import { createKubeletCaller } from '#cluster/kubeletAccess.ts';
import { commandLineFor, findRunningInstance } from '#cluster/profiles/programs.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { findHostOfNode, type HostState } from '#linux/host/index.ts';
import { streamAuthError } from '#node/kubelet/auth.ts';
import { findConnectionError } from '#node/kubelet/connection.ts';
import { lacksServingCertificate } from '#node/kubelet/servingCertificate.ts';
import { isKubeletOnNodeAddress, kubeletBindAddressOf } from '#node/kubelet/settings.ts';
import { findOnly } from '../network/peers.ts';
import { withSteps } from '../objects.ts';
import { locate, logsCommand, printingError, sentence, step } from '../steps.ts';
import type { Answer, CommandTrace, Question, WhyContext } from '../types.ts';
import { locateFlag, showFlag } from './apiClient.ts';
import { explainBlockedPort } from './firewall.ts';
import { locateKubeletSetting } from './locations.ts';
import { explainKubelet } from './node.ts';

const kubeletPort = 10250;

function explainHandshake(host: HostState, server: HostState, error: string, context: WhyContext): Answer {
  const params = { host: host.name, address: kubeletBindAddressOf(host), error: error.replace(/^.*x509: /, '') };
  if (!isKubeletOnNodeAddress(host))
    return {
      steps: [step(sentence('hosts.listensOn', params), 'sudo ss -ltnp | grep kubelet', params.address, host.name)],
      cause: { text: sentence('hosts.bindAddress', params), where: [locateKubeletSetting(host, 'address', 'address')] },
    };
  if (error.startsWith('dial'))
    return explainBlockedPort(server.facts.address, host.facts.address, kubeletPort, context) ?? { steps: [] };
  if (lacksServingCertificate(host)) {
    const name = host.servingRequest?.name ?? '';
    return {
      steps: [step(sentence('hosts.pendingRequest', { name }), 'kubectl get csr', 'kubelet-serving')],
      cause: {
        text: sentence('hosts.noServingCertificate', params),
        where: [
          { kind: 'CertificateSigningRequest', name },
          locateKubeletSetting(host, 'rotate-server-certificates', 'serverTLSBootstrap'),
        ],
      },
    };
  }
  const flag = 'kubelet-certificate-authority';
  return {
    steps: [showFlag(server, 'kube-apiserver', flag, commandLineFor('kube-apiserver', [server]).text(flag))],
    cause: {
      text: sentence('hosts.unverifiedKubelet', params),
      where: [locateFlag(server, 'kube-apiserver', flag), { text: sentence('controlPlane.kubeletCertificates') }],
    },
  };
}

/** Returns undefined if the API server can use the kubelet's API. */
function explainAccess(host: HostState, context: WhyContext): Answer | undefined {
  const { server: api, state, now } = context.cluster;
  const server = findRunningInstance('kube-apiserver', state.hosts)?.host;
  const caller = createKubeletCaller(api, state.hosts, state);
  if (!caller || !server || host.runtime === 'hollow') return undefined;

  const down = explainKubelet(host, context);
  if (down) return down;

  const error = findConnectionError(host, caller, caller.dial, now);
  if (error) return explainHandshake(host, server, error, context);

  const denial = streamAuthError(host, caller, now)?.message;
  if (!denial) return undefined;

  const flag = 'kubelet-client-certificate';
  const path = commandLineFor('kube-apiserver', [server]).text(flag);
  if (denial.includes('Forbidden') && caller.certificate) {
    const { CN, O } = parseCertificate(caller.certificate);
    const user = { name: CN, groups: [...O, 'system:authenticated'] };
    const attributes = {
      user,
      verb: 'get',
      group: '',
      resource: 'nodes',
      subresource: 'proxy',
      namespace: undefined,
      name: host.name,
      isResource: true,
      path: '',
    };
    return { steps: [], next: { about: 'access', attributes } };
  }

  const where = [
    locateFlag(server, 'kube-apiserver', flag),
    ...(path ? [locateKubeletSetting(host, 'client-ca-file', 'authentication.x509.clientCAFile')] : []),
  ];
  return {
    steps: [showFlag(server, 'kube-apiserver', flag, path)],
    cause: {
      text: sentence(path ? 'hosts.untrustedApiServer' : 'hosts.noClientCertificate', { host: host.name }),
      where,
    },
  };
}

export function explainKubeletApi({ node, pod }: Question<'kubeletApi'>, context: WhyContext): Answer {
  const host = findHostOfNode(context.cluster.state.hosts, node);
  const answer = host && explainAccess(host, context);
  if (!answer) return { steps: [], state: 'healthy' };
  const command = pod ? logsCommand(pod, 1) : `kubectl get --raw /api/v1/nodes/${node}/proxy/healthz`;
  return withSteps([printingError(step(sentence('hosts.kubeletApi', { node }), command, /error/i))], answer);
}

/** Recognizes a request that the API server could not pass on to a kubelet or to an aggregated API. */
export function findProxyFailure(
  { requests, output, status }: CommandTrace,
  context: WhyContext,
): Question | undefined {
  if (status === 0 || !context.cluster.transport) return undefined;
  if (/Metrics API not available|\.metrics\.k8s\.io\)/.test(output))
    return { about: 'apiService', name: 'v1beta1.metrics.k8s.io' };
  for (const { request, response } of requests.toReversed()) {
    const [, namespace, name = ''] =
      /namespaces\/([^/]+)\/pods\/([^/]+)\/(?:log|exec|attach|portforward)$/.exec(request.path) ?? [];
    // An error of the API server itself names the resource that it refused.
    const isOwnError = response.code < 401 || /is forbidden: User/.test(response.body?.message ?? '');
    const pod = isOwnError || !namespace ? undefined : context.client.find('pods', name, namespace);
    const question = pod?.spec.nodeName && ({ about: 'kubeletApi', node: pod.spec.nodeName, pod } as const);
    if (question && explainKubeletApi(question, context).state !== 'healthy') return question;
  }
  return undefined;
}

export function explainApiService({ name }: Question<'apiService'>, { client }: WhyContext): Answer {
  const object = client.find('apiservices.apiregistration.k8s.io', name);
  if (!object)
    return {
      steps: [step(sentence('controlPlane.noApiService', { name }), `kubectl get apiservice ${name}`, 'NotFound')],
      cause: { text: sentence('controlPlane.noMetricsServer'), where: [{ kind: 'APIService', name }] },
    };

  const condition = object.status?.conditions?.find(({ type }) => type === 'Available');
  if (!object.spec.service || condition?.status === 'True') return { steps: [], state: 'healthy' };

  const { name: wanted = '', namespace = '', port = 443 } = object.spec.service;
  const params = { name, reason: condition?.reason ?? '', service: wanted, namespace, port };
  const steps = [
    printingError(step(sentence('controlPlane.unavailable', params), `kubectl get apiservice ${name}`, params.reason)),
  ];
  const service = client.find('services', wanted, namespace);
  if (service && params.reason !== 'ServicePortError') return { steps, next: { about: 'service', service } };
  if (service)
    return {
      steps,
      cause: {
        text: sentence('controlPlane.apiServicePort', params),
        where: [locate(object, 'spec.service.port'), locate(service, 'spec.ports')],
      },
    };

  const meant = findOnly(client.list('services').filter(({ metadata }) => metadata.name === wanted));
  return {
    steps: [...steps, step(sentence('controlPlane.noBackend', params), 'kubectl get services -A', 'NAMESPACE')],
    cause: {
      text: sentence(meant ? 'controlPlane.backendElsewhere' : 'controlPlane.backendMissing', {
        ...params,
        home: meant?.metadata.namespace ?? '',
      }),
      where: [locate(object, 'spec.service'), ...(meant ? [] : [{ kind: 'Service', name: wanted, namespace }])],
    },
  };
}
