// Allocates cluster IPs and node ports for Services. The random choice is seeded by the Service's namespace and name,
// so unrelated changes do not shift allocations.
import { isIPv4Address } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import { invalidValue } from '../../apimachinery/fieldErrors.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { internalError, invalid } from '../../apimachinery/status.ts';
import { needsHealthCheckPort, normalizeClusterIps, validateClusterIps } from '../../apis/core/service/index.ts';
import type { ResourceContext } from '../context.ts';
import { checkClusterIp, pickClusterIp } from './clusterIpAllocator.ts';
import type { RegistryHooks } from './hooks.ts';

const listOtherServices = (context: ResourceContext, object: Json): KubeObject[] =>
  context.server.storage
    .list(context.resource, undefined)
    .filter((s) => s.metadata.name !== object.metadata.name || s.metadata.namespace !== object.metadata.namespace);

const invalidServiceError = (object: Json, field: string, value: unknown, reason: string) =>
  invalid({ group: '', resource: 'Service' }, object.metadata.name, [invalidValue(field, value, reason)]);

function allocateAddress(context: ResourceContext, object: Json, old: KubeObject | undefined): void {
  const { spec } = object;
  if (spec.type === 'ExternalName') return;

  // A patch or an older manifest may omit the previously allocated address.
  if (old?.spec.clusterIP && !spec.clusterIP)
    Object.assign(spec, { clusterIP: old.spec.clusterIP, clusterIPs: old.spec.clusterIPs });
  spec.ipFamilies ??= ['IPv4'];
  spec.ipFamilyPolicy ??= 'SingleStack';
  spec.clusterIP ||= spec.clusterIPs?.[0];

  // An allocated address is immutable. Validation rejects any attempt to change it.
  if (spec.clusterIP !== 'None' && !old?.spec.clusterIP) {
    const used = new Set(listOtherServices(context, object).map((s) => s.spec.clusterIP));
    const requested: string = spec.clusterIP ?? '';
    const reason = isIPv4Address(requested) && checkClusterIp(context, requested, used);
    if (reason)
      throw invalidServiceError(
        object,
        'spec.clusterIPs',
        [requested],
        `failed to allocate IP ${requested}: ${reason}`,
      );
    spec.clusterIP ||= pickClusterIp(context, object, used);
  }

  spec.clusterIPs ??= [spec.clusterIP];
  if (spec.clusterIPs.length === 0) spec.clusterIPs = [spec.clusterIP];
}

const usesNodePorts = (spec: Json): boolean =>
  spec.type === 'NodePort' || (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false);

const portsOf = (service: KubeObject): number[] =>
  [...(service.spec.ports ?? []).map((port: Json) => port.nodePort), service.spec.healthCheckNodePort].filter(
    (port) => port,
  );

/** The first placeholder node port that a dry run returns, above the node port range. */
const firstDummyPort = 32769;

/** `given` holds the node ports already assigned during this request. */
function pickNodePort(
  context: ResourceContext,
  object: Json,
  port: Json,
  used: ReadonlySet<number>,
  given: readonly number[],
): number {
  if (context.dryRun) return given.length > 0 ? Math.max(...given) + 1 : firstDummyPort;
  const { first, last } = context.server.options.flags().nodePorts;
  const size = last - first + 1;
  const start = seededInt(
    size,
    context.server.options.seed,
    'node-port',
    object.metadata.namespace,
    object.metadata.name,
    port.port,
    port.protocol ?? '',
  );
  for (let i = 0; i < size; i++) {
    const candidate = first + ((start + i) % size);
    if (!used.has(candidate)) return candidate;
  }
  throw internalError('failed to allocate a nodePort: range is full');
}

function checkNodePort(
  context: ResourceContext,
  object: Json,
  index: number,
  nodePort: number,
  used: ReadonlySet<number>,
): void {
  const { first, last } = context.server.options.flags().nodePorts;
  const field = `spec.ports[${index}].nodePort`;
  if (!context.dryRun && (nodePort < first || nodePort > last))
    throw invalidServiceError(
      object,
      field,
      nodePort,
      `provided port is not in the valid range. The range of valid ports is ${first}-${last}`,
    );
  if (used.has(nodePort)) throw invalidServiceError(object, field, nodePort, 'provided port is already allocated');
}

/**
 * On a new Service, ports with the same port number share a node port regardless of protocol, as in upstream's
 * initNodePorts.
 */
function initNodePorts(context: ResourceContext, object: Json, used: Set<number>): void {
  const ports: Json[] = object.spec.ports ?? [];
  const shared = new Map<number, number>();
  const given: number[] = [];
  for (const [index, port] of ports.entries()) {
    const known = shared.get(port.port);
    port.nodePort ||= known ?? ports.find((other) => other.port === port.port && other.nodePort)?.nodePort;
    if (port.nodePort && port.nodePort === known) continue;
    if (port.nodePort) checkNodePort(context, object, index, port.nodePort, used);
    else port.nodePort = pickNodePort(context, object, port, used, given);
    if (known === undefined) shared.set(port.port, port.nodePort);
    given.push(port.nodePort);
    used.add(port.nodePort);
  }
}

function allocateNodePorts(context: ResourceContext, object: Json, old: KubeObject | undefined): void {
  const { spec } = object;
  const before: Json[] = old?.spec.ports ?? [];
  if (!usesNodePorts(spec)) {
    // Release the node ports that were allocated for the previous Service type.
    for (const port of spec.ports ?? [])
      if (old && usesNodePorts(old.spec) && before.some((b) => b.nodePort === port.nodePort)) delete port.nodePort;
    return;
  }

  const used = new Set(listOtherServices(context, object).flatMap(portsOf));
  if (!old) {
    initNodePorts(context, object, used);
    return;
  }

  const own = new Set(portsOf(old));
  const given: number[] = [];
  for (const [index, port] of (spec.ports ?? []).entries()) {
    port.nodePort ||= before.find((b) => b.port === port.port && b.protocol === port.protocol)?.nodePort;
    if (port.nodePort) {
      if (own.has(port.nodePort) || given.includes(port.nodePort)) continue;
      checkNodePort(context, object, index, port.nodePort, used);
    } else port.nodePort = pickNodePort(context, object, port, used, given);
    given.push(port.nodePort);
    used.add(port.nodePort);
  }
}

/**
 * Allocates healthCheckNodePort, which a load balancer probes in order to send traffic only to nodes with local
 * endpoints.
 */
function allocateHealthCheckPort(context: ResourceContext, object: Json, old: KubeObject | undefined): void {
  const { spec } = object;
  if (!needsHealthCheckPort(object)) {
    if (old && needsHealthCheckPort(old) && spec.healthCheckNodePort === old.spec.healthCheckNodePort)
      delete spec.healthCheckNodePort;
    return;
  }
  if (old?.spec.healthCheckNodePort) spec.healthCheckNodePort ||= old.spec.healthCheckNodePort;
  if (spec.healthCheckNodePort && spec.healthCheckNodePort === old?.spec.healthCheckNodePort) return;
  const used = new Set(
    [...listOtherServices(context, object), object]
      .flatMap((service) => (service.spec.ports ?? []).map((port: Json) => port.nodePort))
      .concat(listOtherServices(context, object).map((s) => s.spec.healthCheckNodePort)),
  );
  if (!spec.healthCheckNodePort)
    spec.healthCheckNodePort = pickNodePort(
      context,
      object,
      { port: 'health-check' },
      used,
      portsOf(object as KubeObject),
    );
  else if (used.has(spec.healthCheckNodePort))
    throw internalError(
      `failed to allocate requested HealthCheck NodePort ${spec.healthCheckNodePort}: provided port is already allocated`,
    );
}

export const services: RegistryHooks = {
  allocate(context, object, old) {
    if (context.info.subresource === 'status') return;
    if (!old) normalizeClusterIps(object);
    // Validate cluster IPs and IP families together before allocating anything.
    const errors = validateClusterIps(object);
    if (errors.length > 0) throw invalid({ group: '', resource: 'Service' }, object.metadata.name, errors);
    allocateAddress(context, object, old);
    allocateNodePorts(context, object, old);
    allocateHealthCheckPort(context, object, old);
  },
};
