// Simulates Traefik's Kubernetes Ingress provider. The build loads its implementation lazily.
import type { Component } from '../../../client/index.ts';
import { createAddonComponent } from '../addonController.ts';
import { sync } from './sync.ts';

export const traefik: Component = createAddonComponent({
  name: 'traefik',
  watches: {
    'ingresses.networking.k8s.io': '*v1.Ingress',
    'ingressclasses.networking.k8s.io': '*v1.IngressClass',
    services: '*v1.Service',
    'endpointslices.discovery.k8s.io': '*v1.EndpointSlice',
    secrets: '*v1.Secret',
  },
  optionalWatches: ['ingressroutes.traefik.io', 'ingressroutetcps.traefik.io'],
  sync,
});
