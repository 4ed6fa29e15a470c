// Simulates calico-node's effects on the API: it creates the default IPPool if there is none and claims an address
// block for its node.

import type { Client, Component, ComponentInstance } from '../../../client/index.ts';
import { blocksOf, buildIpPool, claimBlock, ipPoolsResource } from '../../calico/ipam.ts';
import { createAddonComponent } from '../addonController.ts';
import { internalIpOf, markNodeNetworkReady, nodeOf } from '../nodeNetwork.ts';

/** Returns the Pod CIDR from the kubeadm configuration. */
export function readKubeadmPodSubnet(client: Client): string | undefined {
  const text = client.find('configmaps', 'kubeadm-config', 'kube-system')?.data?.ClusterConfiguration;
  // Calico searches the text instead of parsing it, so an error elsewhere in the document does not matter.
  return /podSubnet: *["']?([\da-f.:/,]+)/.exec(text ?? '')?.[1];
}

const defaultPoolCidrOf = ({ client, env }: ComponentInstance): string =>
  env.CALICO_IPV4POOL_CIDR || readKubeadmPodSubnet(client) || '192.168.0.0/16';

export const calicoNode: Component = createAddonComponent({
  name: 'calico-node',
  watches: { nodes: '*v1.Node', [ipPoolsResource]: '*v1.IPPool' },
  sync(instance, cache, { now }) {
    const { client, env } = instance;
    const node = nodeOf(instance, cache);
    if (!node) return undefined;

    const { name } = node.metadata;
    if (env.NO_DEFAULT_POOLS !== 'true' && client.list(ipPoolsResource).length === 0)
      client.create(ipPoolsResource, buildIpPool('default-ipv4-ippool', defaultPoolCidrOf(instance)));

    const block = blocksOf(client, name)[0] ?? claimBlock(client, name);
    // The operator has not created an IPPool yet.
    if (block === undefined) return undefined;

    markNodeNetworkReady(instance, node, now, 'Calico', {
      'projectcalico.org/IPv4Address': `${internalIpOf(node)}/24`,
      [`projectcalico.org/IPv4${env.CALICO_IPV4POOL_IPIP === 'Always' ? 'IPIP' : 'VXLAN'}TunnelAddr`]: block.replace(
        /\/.*/,
        '',
      ),
    });

    return undefined;
  },
});
