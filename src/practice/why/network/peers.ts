// Identifies the Pods, hosts and Services behind the addresses of a connection.
import { allMachines } from '#cluster/state.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import type { Pod, Service } from '#kubernetes/apis/types.ts';
import { NetworkObjectCache } from '#kubernetes/network/objectCache.ts';
import type { HostState } from '#linux/host/index.ts';
import { sentence } from '../steps.ts';
import type { Location, Sentence, WhyContext } from '../types.ts';

export const createNetworkView = ({ client }: WhyContext): NetworkObjectCache =>
  new NetworkObjectCache({ client, version: () => 0 });

/** A Pod that has exited keeps its address in its status, although another Pod may have the address by now. */
export function findPodAt(ip: string, { client }: WhyContext): Pod | undefined {
  const pods = client.list('pods').filter(({ spec, status }) => status?.podIP === ip && !spec.hostNetwork);
  return pods.find((pod) => !isPodTerminal(pod)) ?? pods[0];
}

export const findHostAt = (ip: string, { cluster }: WhyContext): HostState | undefined =>
  allMachines(cluster.state).find(({ facts }) => facts.address === ip);

export const findServiceAt = (ip: string, { client }: WhyContext): Service | undefined =>
  client
    .list('services')
    .find(
      ({ spec, status }) =>
        spec.clusterIP === ip ||
        spec.externalIPs?.includes(ip) ||
        status?.loadBalancer?.ingress?.some((each) => each.ip === ip),
    );

/** False for the Pod of a command such as `kubectl run --rm`, which exists only in a copy of the cluster. */
export const podExists = ({ metadata }: Pod, { client }: WhyContext): boolean =>
  client.find('pods', metadata.name, metadata.namespace)?.metadata.uid === metadata.uid;

export const describePeer = (ip: string, pod: KubeObject | undefined): Sentence =>
  pod ? sentence('network.pod', { name: pod.metadata.name }) : sentence('network.address', { ip });

/** Something that the client chose, which is not a field of an object. */
export const locateInClient = (what: 'clientPort' | 'clientName' | 'clientRequest' | 'clientHost'): Location => ({
  text: sentence(`network.${what}`),
  part: 'client',
});

/** Returns the item if there is exactly one. */
export const findOnly = <T>(items: readonly T[]): T | undefined => (items.length === 1 ? items[0] : undefined);

export const formatList = (items: readonly (string | number)[]): string => [...new Set(items)].join(', ') || '<none>';
