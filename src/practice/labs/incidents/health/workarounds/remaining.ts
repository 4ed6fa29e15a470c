// Finds the failures that remain in the cluster although every symptom is gone.

import { fromLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { parseImageReference } from '#lib/formats/imageReference.ts';
import { readFile } from '#linux/host/index.ts';
import { lookUpImage } from '#node/containers/index.ts';
import type { Finding } from '../../../checks/kind.ts';
import type { LabCluster } from '../../../labCluster.ts';
import { describeExistence, listAdmissionWebhooks } from '../safeguards/inventory.ts';
import { workloadResources } from '../target.ts';
import { podSpecOf } from './fields.ts';
import type { ApplicationObject } from './objects.ts';

export const titleOf = (kind: string, { metadata: { namespace, name } }: KubeObject): string =>
  `${kind} ${namespace}/${name}`;

/** Endpoints that were written by hand, or Pods that were labeled by hand, do not outlive a rollout. */
export function checkServiceSelectors({ client }: LabCluster, required: readonly string[]): Finding[] {
  const workloads = Object.values(workloadResources).flatMap((resource) => client.list<string>(resource));
  return client
    .list('services')
    .filter((service) => service.metadata.name !== 'kubernetes')
    .filter((service) => required.includes(describeExistence('Service', service)))
    .flatMap((service) => {
      const matchLabels = service.spec?.selector;
      const isSelected = ({ metadata, spec }: KubeObject): boolean =>
        metadata.namespace === service.metadata.namespace &&
        fromLabelSelector({ matchLabels }).matches(spec.template.metadata?.labels);
      if (matchLabels && workloads.some(isSelected)) return [];
      const found = matchLabels ? 'its selector matches no Pod template' : 'it has no selector';
      return [{ expected: `${titleOf('Service', service)} selects the Pods of a workload`, found }];
    });
}

export const checkWebhookBackends = (world: LabCluster): Finding[] =>
  listAdmissionWebhooks(world).flatMap(({ name, clientConfig: { service } }) => {
    if (!service || world.client.find('services', service.name, service.namespace)) return [];
    const found = `it still refers to the missing Service ${service.namespace}/${service.name}`;
    return [{ expected: `the admission webhook ${name} works or is deleted`, found }];
  });

/** The first host is the only control plane node. */
export const checkWorkerTaints = ({ client, hosts }: LabCluster): Finding[] =>
  hosts.slice(1).flatMap(({ name }) =>
    (client.find('nodes', name)?.spec?.taints ?? []).map(({ key, effect }) => ({
      expected: `node ${name} accepts Pods like the other worker nodes`,
      found: `it has the taint ${key}:${effect}`,
    })),
  );

/** A tag that the nodes have, or an image that was pulled by hand, works only until the next release. */
export const checkPullPolicies = (objects: readonly ApplicationObject[]): Finding[] =>
  objects.flatMap((object) => {
    const { containers = [], initContainers = [] } = podSpecOf(object) ?? {};
    return [...containers, ...initContainers]
      .filter(({ imagePullPolicy }) => imagePullPolicy === 'Never')
      .map(({ name }) => ({
        expected: `${object.kind} ${object.name} can roll out an image that the nodes do not have`,
        found: `container ${name} has the imagePullPolicy Never`,
      }));
  });

function isMissingFromRegistry(name: string): boolean {
  const image = lookUpImage(name);
  return 'error' in image && image.error.endsWith('not found');
}

/** A name that `ctr images tag` added exists on one node only, and is lost when the kubelet removes unused images. */
export function checkImageAliases(world: LabCluster): Finding[] {
  const referenced = world.client
    .list('pods')
    .flatMap(({ spec }) => [...spec.containers, ...(spec.initContainers ?? [])])
    .map(({ image = '' }) => parseImageReference(image)?.name);
  return world.hosts.flatMap((host) => {
    const runtimeConfig = readFile(host, '/etc/containerd/config.toml');
    return host.images
      .flatMap(({ names }) => names)
      .filter((name) => referenced.includes(name) || runtimeConfig?.includes(name))
      .filter(isMissingFromRegistry)
      .map((name) => ({
        expected: `node ${host.name} uses only images that can be pulled`,
        found: `${name} is a local tag that the registry does not have`,
      }));
  });
}
