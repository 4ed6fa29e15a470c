// Simulates NGINX Gateway Fabric, which reconciles the Gateways of its class and configures the nginx of each. The
// build loads its implementation lazily.
import type { Component } from '../../../client/index.ts';
import { createAddonComponent } from '../addonController.ts';
import { nginxAgentName } from './agent.ts';
import { sync } from './sync.ts';

export const gatewayFabric: Component = createAddonComponent({
  name: 'nginx-gateway',
  watches: {
    'gatewayclasses.gateway.networking.k8s.io': '*v1.GatewayClass',
    'gateways.gateway.networking.k8s.io': '*v1.Gateway',
    'httproutes.gateway.networking.k8s.io': '*v1.HTTPRoute',
    'grpcroutes.gateway.networking.k8s.io': '*v1.GRPCRoute',
    'referencegrants.gateway.networking.k8s.io': '*v1.ReferenceGrant',
    'nginxproxies.gateway.nginx.org': '*v1alpha2.NginxProxy',
    services: '*v1.Service',
    secrets: '*v1.Secret',
    namespaces: '*v1.Namespace',
    'endpointslices.discovery.k8s.io': '*v1.EndpointSlice',
  },
  notifies: [nginxAgentName],
  sync,
});
