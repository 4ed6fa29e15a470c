// Simulates Weave Net's effects on the API.
import type { Component } from '../../client/index.ts';
import { createAddonComponent } from './addonController.ts';
import { markNodeNetworkReady, nodeOf } from './nodeNetwork.ts';

export const weave: Component = createAddonComponent({
  name: 'weave',
  watches: { nodes: '*v1.Node' },
  sync(instance, cache, { now }) {
    const node = nodeOf(instance, cache);
    if (node) markNodeNetworkReady(instance, node, now, 'Weave');
    return undefined;
  },
});
