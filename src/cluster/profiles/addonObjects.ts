// The API objects of a profile's add-ons: Pod network, metrics, local volumes and controllers.
import { flannel } from '#kubernetes/addons/flannel.ts';
import { gatewayApi } from '#kubernetes/addons/gatewayApi.ts';
import { ingressNginx } from '#kubernetes/addons/ingressNginx.ts';
import { localPath } from '#kubernetes/addons/localPath.ts';
import { buildAddressPool, metallb } from '#kubernetes/addons/metallb.ts';
import { metricsServer } from '#kubernetes/addons/metricsServer.ts';
import { nginxGateway, nginxGatewayDefinitions } from '#kubernetes/addons/nginxGateway.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Addon, ClusterProfile } from './profile.ts';

const addonBuilders: Readonly<Record<Addon, (profile: ClusterProfile) => KubeObject[]>> = {
  flannel: ({ podCIDR }) =>
    flannel({ version: 'v0.27.4', plugin: 'v1.8.0-flannel1', network: podCIDR, policies: true }),
  'metrics-server': () => metricsServer('v0.8.0', ['--kubelet-insecure-tls']),
  'local-path': () => localPath('v0.0.32', true),
  'gateway-api': () => gatewayApi(),
  'load-balancer': () => [...metallb(), ...buildAddressPool('172.30.1.200-172.30.1.219')],
  'ingress-controller': () => ingressNginx({ className: 'edge' }),
  'gateway-controller': () => [...nginxGatewayDefinitions(), ...nginxGateway({ className: 'edge' })],
};

export const buildAddonObjects = (profile: ClusterProfile): KubeObject[] =>
  profile.addons.flatMap((addon) => addonBuilders[addon](profile));
