// One reconciliation pass of NGINX Gateway Fabric over all resources that it watches.
import { deepEqual, type Json } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { formatTime, type KubeObject } from '../../../apimachinery/object.ts';
import type { ComponentContext, ComponentInstance } from '../../../client/index.ts';
import type { InformerCache } from '../addonController.ts';
import { nginxAgentName } from './agent.ts';
import { buildGatewayProxyConfiguration } from './configuration.ts';
import { buildGatewayGraph, type GatewayGraph } from './graph.ts';
import { gatewayLabel, type NginxProvisionerConfig, nginxResourceNameOf, provisionNginx } from './provisioning.ts';
import { clearRouteStatus, updateGatewayClassStatus, updateGatewayStatus, updateRouteStatus } from './status.ts';

const inGroup = (resource: string): string => `${resource}.gateway.networking.k8s.io`;

/**
 * Returns the spec of the NginxProxy named in the class's `parametersRef`. Without one, the result is empty and
 * defaults apply.
 */
function findNginxProxySpec(cache: InformerCache, { spec }: KubeObject): Json {
  const { kind, name, namespace } = spec.parametersRef ?? {};
  const proxies = kind === 'NginxProxy' ? cache('nginxproxies.gateway.nginx.org') : [];
  return proxies.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)?.spec ?? {};
}

function buildProvisionerConfig(
  instance: ComponentInstance,
  gatewayClass: KubeObject,
  cache: InformerCache,
): NginxProvisionerConfig {
  const { flags, env, pod } = instance;
  const namespace = env.POD_NAMESPACE ?? pod.metadata.namespace;
  return {
    className: gatewayClass.metadata.name,
    instanceName: env.INSTANCE_NAME ?? 'nginx-gateway',
    image: env.IMAGE_NAME ?? '',
    server: `${flags.text('service') ?? 'nginx-gateway'}.${namespace}.svc`,
    proxy: findNginxProxySpec(cache, gatewayClass),
  };
}

/** Provisions and configures the nginx of each Gateway, and updates the Gateway's status. */
function syncGateways(
  instance: ComponentInstance,
  config: NginxProvisionerConfig,
  graph: GatewayGraph,
  { now, instances }: ComponentContext,
): void {
  const { client, flags, pod } = instance;
  const logInfo = (logger: string, msg: string, more: Json = {}): void =>
    instance.log(JSON.stringify({ level: 'info', ts: formatTime(now), logger, msg, ...more }));
  const keys = client.find('secrets', flags.text('agent-tls-secret') ?? 'agent-tls', pod.metadata.namespace)?.data;
  const agents = instances?.(nginxAgentName) ?? [];
  for (const gateway of graph.gateways) {
    const { namespace } = gateway.object.metadata;
    const name = nginxResourceNameOf(gateway.object, config);
    const changed = provisionNginx(client, gateway.object, config, keys);
    if (changed.length > 0)
      logInfo('provisioner', 'Creating/Updating nginx resources', {
        namespace,
        'nginx resource name': name,
        'resource names': changed,
      });
    const configuration = buildGatewayProxyConfiguration(gateway, graph);
    for (const agentInstance of agents) {
      const { metadata } = agentInstance.pod;
      if (
        metadata.namespace !== namespace ||
        metadata.labels?.[gatewayLabel] !== gateway.object.metadata.name ||
        deepEqual(agentInstance.memory, configuration)
      )
        continue;
      agentInstance.memory = configuration;
      logInfo('eventHandler', 'NGINX configuration was successfully updated');
    }
    updateGatewayStatus(client, gateway, client.find('services', name, namespace), now);
  }
}

export function sync(instance: ComponentInstance, cache: InformerCache, context: ComponentContext): RequeueAt {
  const { client, flags } = instance;
  const { now } = context;
  const controllerName = flags.text('gateway-ctlr-name') ?? '';
  const classes = cache(inGroup('gatewayclasses')).filter(({ spec }) => spec.controllerName === controllerName);
  const own = classes.find(({ metadata }) => metadata.name === flags.text('gatewayclass'));
  for (const each of classes) updateGatewayClassStatus(client, each, each === own, now);

  const gateways = cache(inGroup('gateways')).filter(
    ({ spec, metadata }) => own && spec.gatewayClassName === own.metadata.name && !metadata.deletionTimestamp,
  );
  const routeResources = ['httproutes', 'grpcroutes'].map(inGroup);
  const graph = buildGatewayGraph({
    gateways,
    routes: routeResources.flatMap((sort) => cache(sort)),
    grants: cache(inGroup('referencegrants')),
    services: cache('services'),
    secrets: cache('secrets'),
    namespaces: cache('namespaces'),
    slices: cache('endpointslices.discovery.k8s.io'),
  });
  if (own && gateways.length > 0) syncGateways(instance, buildProvisionerConfig(instance, own, cache), graph, context);
  for (const sort of routeResources)
    for (const object of cache(sort)) {
      const route = graph.routes.find((each) => each.object === object);
      if (route) updateRouteStatus(client, sort, route, controllerName, now);
      else clearRouteStatus(client, sort, object, controllerName);
    }

  instance.memory ??= {};
  return undefined;
}
