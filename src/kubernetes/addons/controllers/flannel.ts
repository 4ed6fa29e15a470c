// Simulates flanneld's effects on the API: it annotates its Node so that peers know where to send packets for that
// node.
import type { Component } from '../../client/index.ts';
import { createAddonComponent } from './addonController.ts';
import { internalIpOf, markNodeNetworkReady, nodeOf } from './nodeNetwork.ts';

export const flannel: Component = createAddonComponent({
  name: 'flannel',
  watches: { nodes: '*v1.Node' },
  sync(instance, cache, { now }) {
    const node = nodeOf(instance, cache);
    if (!node) return undefined;
    markNodeNetworkReady(instance, node, now, 'Flannel', {
      'flannel.alpha.coreos.com/backend-type': 'vxlan',
      'flannel.alpha.coreos.com/kube-subnet-manager': 'true',
      'flannel.alpha.coreos.com/public-ip': internalIpOf(node),
    });
    return undefined;
  },
});
