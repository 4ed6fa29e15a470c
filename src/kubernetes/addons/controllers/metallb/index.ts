// Simulates the MetalLB controller, which assigns addresses to Services of type LoadBalancer.
import type { Component } from '../../../client/index.ts';
import { createAddonComponent } from '../addonController.ts';
import { sync } from './sync.ts';

export const metallb: Component = createAddonComponent({
  name: 'metallb-controller',
  watches: {
    services: '*v1.Service',
    namespaces: '*v1.Namespace',
    'ipaddresspools.metallb.io': '*v1beta1.IPAddressPool',
  },
  localWatches: ['ipaddresspools.metallb.io'],
  sync,
});
