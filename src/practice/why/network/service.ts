// Explains a Service without a working endpoint: its selector, its Pods, and its target ports.

import { createKubeletContext } from '#cluster/kubeletContext.ts';
import { gatewayLabel } from '#kubernetes/addons/controllers/gateway/provisioning.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import { formatLabels } from '#kubernetes/apimachinery/labels.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import { matchesLabels } from '#kubernetes/apis/support/selectors.ts';
import type { Pod, Service } from '#kubernetes/apis/types.ts';
import { endpointSlice } from '#kubernetes/controllers/endpointslice/index.ts';
import { hasSelector, podsOfService, resolveEndpointPorts } from '#kubernetes/controllers/shared/endpointPorts.ts';
import { isSimilarName } from '#lib/formats/editDistance.ts';
import { deepEqual } from '#lib/json.ts';
import { findHostOfNode } from '#linux/host/index.ts';
import { listPodPorts } from '#node/kubelet/listeners.ts';
import { locateInPod } from '../hosts/locations.ts';
import { describeStep, withSteps } from '../objects.ts';
import { kubectlCommand, locate, sentence, step } from '../steps.ts';
import type { Answer, Cause, Question, Step, Symptom, WhyContext } from '../types.ts';
import { createNetworkView, findOnly, formatList, locateInClient } from './peers.ts';

const describeNoEndpoints = (service: Service): Step =>
  describeStep(sentence('network.noEndpoints', { name: service.metadata.name }), service, /^Endpoints: *(<none>)?$/m);

function listListeningPorts(pod: Pod, context: WhyContext): number[] | undefined {
  const host = findHostOfNode(context.cluster.state.hosts, pod.spec.nodeName ?? '');
  return host && host.runtime !== 'hollow'
    ? listPodPorts(host, pod, createKubeletContext(host, context.cluster))
    : undefined;
}

/** A Service often declares optional ports, so a Pod serves it if it listens on any of them. Undefined if unknown. */
const servesService = (pod: Pod, service: Service, context: WhyContext): boolean | undefined =>
  listListeningPorts(pod, context)?.some((port) =>
    resolveEndpointPorts(pod, service).some((each) => each.port === port),
  );

/** Returns undefined unless the selector also matches Pods of another workload, which do serve these ports. */
function explainStrayPod(pod: Pod, service: Service, context: WhyContext): Cause | undefined {
  const labels = locateInPod(pod, 'metadata.labels', context);
  const serving = podsOfService(service, context.client.list('pods', { namespace: pod.metadata.namespace ?? '' })).find(
    (each) =>
      servesService(each, service, context) && !deepEqual(locateInPod(each, 'metadata.labels', context), labels),
  );
  if (!serving || !hasSelector(service)) return undefined;
  const params = { name: service.metadata.name, selector: formatLabels(service.spec.selector), pod: pod.metadata.name };
  return { text: sentence('network.strayPod', params), where: [locate(service, 'spec.selector'), labels] };
}

/** Explains why a Pod refuses connections to a port, to which `service` may forward. */
export function explainClosedPort(pod: Pod, port: number, service: Service | undefined, context: WhyContext): Answer {
  const listening = listListeningPorts(pod, context);
  if (!listening || listening.includes(port)) return { steps: [] };
  if (!isReady(pod) && listening.length === 0) return { steps: [], next: { about: 'pod', pod } };

  // The controller of a Gateway generates this Pod and its Service, and opens only the ports of valid listeners.
  const gateway = pod.metadata.labels?.[gatewayLabel];
  const object = gateway && context.client.find('gateways.gateway.networking.k8s.io', gateway, pod.metadata.namespace);
  if (object) return { steps: [], next: { about: 'route', object } };

  const { cluster } = context;
  const host = findHostOfNode(cluster.state.hosts, pod.spec.nodeName ?? '');
  const ip = pod.status?.podIP ?? '';
  const params = { pod: pod.metadata.name, port, ports: formatList(listening), name: service?.metadata.name ?? '' };

  // A NetworkPolicy may hide the closed port from the node.
  const isVisible =
    host &&
    cluster.network.from(undefined, host.facts.address, pod.spec.nodeName).connect(ip, port, cluster.now).outcome ===
      'refused';
  const steps = isVisible
    ? [step(sentence('network.refuses', params), `nc -zv -w 2 ${ip} ${port}`, 'refused', host.name)]
    : [];
  const index = service?.spec.ports?.findIndex(
    (each) => resolveEndpointPorts(pod, { ...service, spec: { ports: [each] } })[0]?.port === port,
  );
  const ports = service?.spec.ports?.filter((_, i) => i === index);
  const stray = service && explainStrayPod(pod, { ...service, spec: { ...service.spec, ports } }, context);
  if (stray) return { steps, cause: stray };

  const isNamed = typeof service?.spec.ports?.[index ?? 0]?.targetPort === 'string';
  const where = service
    ? [locate(service, `spec.ports[${Math.max(index ?? 0, 0)}].targetPort`)]
    : [locateInClient('clientPort')];
  const container = locateInPod(pod, isNamed ? 'spec.containers[].ports' : 'spec.containers', context);
  if (listening.length === 0)
    return {
      steps,
      cause: {
        text: sentence('network.noServer', params),
        where: [container, ...(service ? [locate(service, 'spec.selector')] : [])],
      },
    };

  return {
    steps,
    cause: {
      text: sentence(service ? 'network.targetPort' : 'network.podPort', params),
      where: [...where, container],
      ...(service && { kind: 'wrongPort' }),
    },
  };
}

/** Returns the Pods that the selector probably means: it matches them once one label is dropped or corrected. */
function findIntendedPod(service: Service, pods: readonly Pod[], context: WhyContext): Pod | undefined {
  const entries = Object.entries(service.spec.selector ?? {});
  const withSelector = (selector: [string, string][]): Service => ({
    ...service,
    spec: { selector: Object.fromEntries(selector) },
  });
  const isNear = (pod: Pod): boolean =>
    entries.some(([key, value]) => {
      const others = entries.filter(([each]) => each !== key);
      const labels = Object.values(pod.metadata.labels ?? {});
      const isRelated =
        others.length > 0 ||
        labels.some((each) => [value, service.metadata.name].some((name) => isSimilarName(each, name)));
      return isRelated && podsOfService(withSelector(others), [pod]).length > 0;
    });
  const near = pods.filter(isNear);
  const listens = (pod: Pod): boolean => servesService(pod, service, context) === true;
  const candidates = near.length > 0 ? near : pods.filter(listens);
  const [first] = candidates;
  const ownerOf = (pod: Pod) => locateInPod(pod, 'metadata.labels', context);
  return first && candidates.every((pod) => deepEqual(ownerOf(pod), ownerOf(first))) ? first : undefined;
}

/** A stalled rollout keeps Pods whose template the user has already replaced. */
function findPodOfNewestTemplate(pods: readonly Pod[]): Pod | undefined {
  const templateOf = (pod: Pod | undefined): string | undefined => pod?.metadata.labels?.['pod-template-hash'];
  const createdAt = ({ metadata }: Pod): number => Date.parse(metadata.creationTimestamp ?? '');
  const [newest] = pods.toSorted((a, b) => createdAt(b) - createdAt(a));
  return pods.find((pod) => templateOf(pod) === templateOf(newest));
}

/** Finds the workload whose Pods the Service would select, if there were any. */
function findSelectedWorkload(service: Service, { client }: WhyContext): KubeObject | undefined {
  const scope = { namespace: service.metadata.namespace ?? '' };
  const workloads = [
    ...client.list('deployments.apps', scope),
    ...client.list('statefulsets.apps', scope),
    ...client.list('daemonsets.apps', scope),
  ];
  return workloads.find(({ spec }) => matchesLabels(spec.template.metadata?.labels, service.spec.selector));
}

function explainSelector(service: Service, context: WhyContext): Answer {
  const { name, namespace = '' } = service.metadata;
  const selector = formatLabels(service.spec.selector);
  const params = { name, namespace, selector };
  const steps = [
    step(
      sentence('network.noPods', params),
      `kubectl get pods -n ${namespace} -l ${selector}`,
      /No resources found|Terminating|Completed|Error|Evicted/,
    ),
  ];
  const workload = findSelectedWorkload(service, context);
  if (workload?.spec.replicas === 0) {
    const owner = { ...params, kind: workload.kind, workload: workload.metadata.name };
    return {
      steps: [...steps, step(sentence('network.zeroReplicas', owner), kubectlCommand('get', workload), '0/0')],
      cause: { text: sentence('network.scaledToZero', owner), where: [locate(workload, 'spec.replicas')] },
    };
  }

  if (workload) return { steps, next: { about: 'workload', object: workload } };
  const live = context.client.list('pods').filter((pod) => !isPodTerminal(pod) && !pod.metadata.deletionTimestamp);
  const local = live.filter(({ metadata }) => metadata.namespace === namespace);
  const where = [locate(service, 'spec.selector')];
  const other = findOnly([...new Set(podsOfService(service, live).map(({ metadata }) => metadata.namespace ?? ''))]);
  const pod = findIntendedPod(service, local, context);
  if (other !== undefined && !pod)
    return {
      steps: [
        ...steps,
        step(sentence('network.podsElsewhere', { other }), `kubectl get pods -A -l ${selector}`, other),
      ],
      cause: {
        text: sentence('network.otherNamespace', { ...params, other }),
        where: [locate(service, 'metadata.namespace'), ...where],
      },
    };

  if (!pod)
    return {
      steps,
      cause: {
        text: sentence('network.selectsNothing', params),
        where: [...where, { text: sentence('network.missingWorkload') }],
      },
    };

  const found = { ...params, pod: pod.metadata.name, labels: formatLabels(pod.metadata.labels) };
  return {
    steps: [
      ...steps,
      step(sentence('network.podLabels', found), `kubectl get pods -n ${namespace} --show-labels`, found.labels),
    ],
    cause: {
      text: sentence('network.selectorDiffers', found),
      where: [...where, locateInPod(pod, 'metadata.labels', context)],
    },
  };
}

function explainPortName(service: Service, index: number, pod: Pod, context: WhyContext): Answer {
  const names = formatList(
    pod.spec.containers.flatMap(({ ports = [] }) =>
      ports.flatMap(({ name, protocol }) => (name ? `${name} (${protocol})` : [])),
    ),
  );
  const { targetPort = '', protocol = 'TCP' } = service.spec.ports?.[index] ?? {};
  const params = { name: service.metadata.name, pod: pod.metadata.name, target: targetPort, protocol, names };
  return {
    steps: [
      describeStep(sentence('network.namedTarget', params), service, `${targetPort}/${protocol}`),
      step(
        sentence('network.portNames', params),
        kubectlCommand('get', pod, "-o jsonpath='{.spec.containers[*].ports}'"),
        /^/,
      ),
    ],
    cause: {
      text: sentence('network.portName', params),
      where: [locate(service, `spec.ports[${index}]`), locateInPod(pod, 'spec.containers[].ports', context)],
    },
  };
}

export function explainService({ service }: Question<'service'>, context: WhyContext): Answer {
  const { name, namespace = '' } = service.metadata;
  if (service.spec.type === 'ExternalName') return { steps: [], state: 'healthy' };

  const view = createNetworkView(context);
  const addresses = view
    .slicesOf(service)
    .flatMap((slice) => view.endpointsIn(slice, service, context.cluster.now).flatMap((each) => each.addresses));
  const none = addresses.length === 0 ? [describeNoEndpoints(service)] : [];
  if (!hasSelector(service))
    return addresses.length > 0
      ? { steps: [], state: 'healthy' }
      : {
          steps: none,
          cause: {
            text: sentence('network.noSelector', { name }),
            where: [locate(service, 'spec.selector'), { text: sentence('network.ownSlice', { name }) }],
          },
        };

  const pods = podsOfService(service, context.client.list('pods', { namespace })).filter(
    (pod) => !isPodTerminal(pod) && !pod.metadata.deletionTimestamp,
  );
  const first = findPodOfNewestTemplate(pods);
  if (!first) return withSteps(none, explainSelector(service, context));

  const ready = pods.find(isReady);
  if (!ready) {
    const command = `kubectl get pods -n ${namespace} -l ${formatLabels(service.spec.selector)}`;
    return {
      steps: [...none, step(sentence('network.podsNotReady'), command, first.metadata.name)],
      next: { about: 'pod', pod: first },
    };
  }

  const unresolved = (service.spec.ports ?? []).findIndex(
    (port) => !pods.some((pod) => resolveEndpointPorts(pod, service).some((each) => each.name === (port.name ?? ''))),
  );
  if (unresolved >= 0) return explainPortName(service, unresolved, ready, context);
  if (!addresses.includes(ready.status?.podIP)) {
    const text = sentence('network.readyNotListed', { name, pod: ready.metadata.name });
    return {
      steps: [
        step(
          text,
          `kubectl get endpointslices -n ${namespace} -l kubernetes.io/service-name=${name}`,
          /ENDPOINTS|No resources/,
        ),
      ],
      next: { about: 'component', name: 'kube-controller-manager', controller: endpointSlice.name },
    };
  }

  const closed = pods.find((pod) => isReady(pod) && servesService(pod, service, context) === false);
  const [port] = closed ? resolveEndpointPorts(closed, service) : [];
  if (!closed || !port) return { steps: [], state: 'healthy' };

  const endpoint = `${closed.status?.podIP}:${port.port}`;
  const forwards = sentence('network.forwards', { name, port: service.spec.ports?.[0]?.port ?? port.port, endpoint });
  return withSteps(
    [describeStep(forwards, service, `:${port.port}`)],
    explainClosedPort(closed, port.port, service, context),
  );
}

/** Lists the Services that forward to nothing. A headless Service often only provides DNS names. */
export const listServiceSymptoms = (context: WhyContext): Symptom[] =>
  (context.cluster.transport ? context.client.list('services') : []).flatMap((service) => {
    const question = { about: 'service', service } as const;
    if (service.spec.clusterIP === 'None' || explainService(question, context).state) return [];
    return [{ subject: `service/${service.metadata.name} -n ${service.metadata.namespace}`, question }];
  });
