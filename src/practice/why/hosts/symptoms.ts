// Lists what is unhealthy on the hosts and in the control plane, from the lowest layer up.

import { findHostOfNode, type HostState, nodeNameOf } from '#linux/host/index.ts';
import { isMirror, staticPodsOf } from '#node/kubelet/staticPods.ts';
import type { Symptom, WhyContext } from '../types.ts';
import { explainComponent, listControlPlaneHosts } from './components.ts';
import { explainEmptyDatabase } from './etcd.ts';
import { explainKubeletApi } from './kubeletApi.ts';
import { findManifestNamespace, listIgnoredManifests, listInvalidManifests } from './manifest.ts';
import { explainLostNode, explainNode } from './node.ts';
import { findProgramQuestion } from './program.ts';
import { explainMirrorPod, explainStaticPod } from './staticPod.ts';

const leaders = ['kube-controller-manager', 'kube-scheduler'] as const;

/** An invalid copy of a valid manifest does no harm. */
const hasStaticPod = (host: HostState, name: string): boolean =>
  staticPodsOf(host).some(({ pod }) => pod.metadata.name === `${name}-${nodeNameOf(host)}`);

function listStaticPodSymptoms(context: WhyContext): Symptom[] {
  const controlPlane = listControlPlaneHosts(context);
  const expected = context.cluster.state.hosts.flatMap((host) => {
    const components = controlPlane.includes(host) ? ['kube-apiserver', ...leaders] : [];
    const namespaceOf = (name: string): string =>
      (!components.includes(name) && findManifestNamespace(host, name)) || 'kube-system';
    const names = [
      ...components,
      ...listInvalidManifests(host).flatMap(({ name, podName }) => (hasStaticPod(host, podName) ? [] : name)),
      ...(controlPlane.includes(host) ? [] : listIgnoredManifests(host)),
    ];
    return names.map((name) => ({
      subject: `pod/${name}-${nodeNameOf(host)} -n ${namespaceOf(name)}`,
      question: { about: 'staticPod', host: host.name, name } as const,
    }));
  });
  const mirrors = context.client
    .list('pods')
    .filter(isMirror)
    .map((pod) => ({
      subject: `pod/${pod.metadata.name} -n ${pod.metadata.namespace}`,
      question: { about: 'mirrorPod', pod } as const,
    }));
  return [
    ...expected.filter(({ question }) => explainStaticPod(question, context).state !== 'healthy'),
    ...mirrors.filter(
      ({ subject, question }) =>
        !expected.some((each) => each.subject === subject) && explainMirrorPod(question, context).state !== 'healthy',
    ),
  ];
}

/** Add-ons whose Pods can look healthy although they do not work. */
function listAddonSymptoms(context: WhyContext): Symptom[] {
  const { client, cluster } = context;
  const programs = client.list('pods', { namespace: 'kube-system' }).flatMap((pod) => {
    const question = findProgramQuestion(pod, context);
    return question ? [{ subject: `pod/${pod.metadata.name} -n kube-system`, question }] : [];
  });
  const node = client
    .list('nodes')
    .find(({ metadata }) => findHostOfNode(cluster.state.hosts, metadata.name)?.staleServiceRules);
  const proxy: Symptom[] = node
    ? [
        {
          subject: 'daemonset/kube-proxy -n kube-system',
          question: { about: 'agent', name: 'kube-proxy', node: node.metadata.name },
        },
      ]
    : [];
  return [...proxy, ...programs];
}

export function listHostSymptoms(context: WhyContext): Symptom[] {
  const { client, cluster } = context;
  if (!cluster.transport) return [{ subject: 'kube-apiserver', question: { about: 'apiServer', host: 'base' } }];

  const empty = listControlPlaneHosts(context).find((host) => explainEmptyDatabase(host, context));
  if (empty)
    return [
      {
        subject: `pod/etcd-${nodeNameOf(empty)} -n kube-system`,
        question: { about: 'staticPod', host: empty.name, name: 'etcd' },
      },
    ];

  const nodes = client.list('nodes').map(({ metadata: { name } }) => name);
  const unhealthy = nodes.filter((name) => explainNode({ about: 'node', name }, context).state !== 'healthy');
  const lost = cluster.state.hosts.filter((host) => !nodes.includes(nodeNameOf(host)) && explainLostNode(host));
  const components = leaders
    .map((name) => ({ about: 'component', name }) as const)
    .filter((question) => explainComponent(question, context).cause);
  const unreachable = nodes.filter(
    (node) =>
      !unhealthy.includes(node) && explainKubeletApi({ about: 'kubeletApi', node }, context).state !== 'healthy',
  );
  return [
    ...[...unhealthy, ...lost.map(nodeNameOf)].map(
      (name): Symptom => ({ subject: `node/${name}`, question: { about: 'node', name } }),
    ),
    ...listStaticPodSymptoms(context),
    ...components.map((question) => ({ subject: question.name, question })),
    ...listAddonSymptoms(context),
    ...unreachable.map((node): Symptom => ({ subject: `node/${node}`, question: { about: 'kubeletApi', node } })),
  ];
}
