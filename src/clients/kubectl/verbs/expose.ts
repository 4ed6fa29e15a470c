// kubectl expose: creates a Service for an object's Pods.

import { type ExposedPort, type ExposeStrategy, getExposeStrategy } from '#kubernetes/apis/exposeStrategies.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { atoi } from '#lib/go/strconv.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../call.ts';
import { clientReleaseOf } from '../environment.ts';
import { getDryRunStrategy, operationPrinter, type ResourcePrinter } from '../printers/index.ts';
import { buildResources, fileOptionsOf, type ResourceInfo } from '../resources/index.ts';
import { typedInfo } from '../typedObjects.ts';
import { withLastApplied } from './lastApplied.ts';
import { applyOverridesFlag } from './overrides.ts';
import { parseLabels } from './run.ts';
import { collectionPath, writeQuery } from './write.ts';

type Labels = Record<string, string>;

/** The Service parameters from the flags. Values inferred from the first object also apply to later ones. */
interface ServiceParameters {
  selector: Labels | undefined;
  labels: Labels | undefined;
  ports: string[];
}

const longestName = 63;

function requireExposure({ mapping }: ResourceInfo): ExposeStrategy {
  const found = getExposeStrategy(formatGroupResource(mapping));
  if (!found)
    throw new CommandError(`cannot expose a ${mapping.group ? `${mapping.kind}.${mapping.group}` : mapping.kind}`);
  return found;
}

function introspectSelector(exposure: ExposeStrategy, object: Json): Labels {
  return withErrorPrefix(
    "couldn't retrieve selectors via --selector flag or introspection: ",
    () => exposure.selector(object),
    CommandError,
  );
}

/** Builds one port per number, or one per protocol if the object uses several for that number. */
function portsOf(call: KubectlCall, numbers: readonly string[], known: readonly ExposedPort[]): Json[] {
  const requested = call.flags.string('protocol');
  return numbers.flatMap((text, i): Json[] => {
    const port = atoi(text, CommandError);
    const several = numbers.length > 1 ? { name: `port-${i + 1}` } : {};
    const protocols = known.filter((each) => String(each.port) === text).map(({ protocol }) => protocol);
    if (requested || protocols.length < 2) return [{ ...several, protocol: requested || protocols[0] || 'TCP', port }];
    return protocols.map((protocol) => ({ name: `port-${i + 1}-${protocol.toLowerCase()}`, protocol, port }));
  });
}

function sessionAffinity(text: string): Json {
  if (text && text !== 'None' && text !== 'ClientIP') throw new CommandError(`unknown session affinity: ${text}`);
  return text ? { sessionAffinity: text } : {};
}

function specOf(call: KubectlCall, requested: ServiceParameters, known: readonly ExposedPort[]): Json {
  const { flags } = call;
  const target = flags.string('target-port');
  const targetPort = /^[+-]?\d+$/.test(target) ? Number(target) : target;
  const ports = portsOf(call, requested.ports, known).map((port) => ({
    ...port,
    targetPort: target ? targetPort : port.port,
  }));
  const [type, address, external, balancer] = ['type', 'cluster-ip', 'external-ip', 'load-balancer-ip'].map((name) =>
    flags.string(name),
  );
  return {
    ...(ports.length > 0 ? { ports } : {}),
    selector: requested.selector,
    ...(address ? { clusterIP: address } : {}),
    ...(type ? { type } : {}),
    ...(external ? { externalIPs: [external] } : {}),
    ...sessionAffinity(flags.string('session-affinity')),
    ...(type === 'LoadBalancer' && balancer ? { loadBalancerIP: balancer } : {}),
  };
}

/** Fills in from the object the parameters that the flags did not specify. */
function introspect(
  call: KubectlCall,
  requested: ServiceParameters,
  exposure: ExposeStrategy,
  object: Json,
): ExposedPort[] {
  requested.selector ??= introspectSelector(exposure, object);
  const known = exposure.ports(object);
  if (requested.ports.length === 0) {
    requested.ports = [...new Set(known.map(({ port }) => String(port)))];
    if (requested.ports.length === 0 && call.flags.string('cluster-ip') !== 'None')
      throw new CommandError("couldn't find port via --port flag or introspection");
  }
  requested.labels ??= object.metadata.labels;
  return known;
}

function serviceFor(call: KubectlCall, requested: ServiceParameters, info: ResourceInfo): Json {
  const known = introspect(call, requested, requireExposure(info), info.object);
  if (Object.keys(requested.selector ?? {}).length === 0) throw new CommandError('selector must be specified');

  const { namespace, explicit } = call.factory.namespace();
  const name = call.flags.string('name') || info.name.slice(0, longestName);
  const withNamespace = explicit && getDryRunStrategy(call) === 'client';
  const labels = Object.keys(requested.labels ?? {}).length > 0 ? { labels: requested.labels } : {};
  const metadata = { name, ...(withNamespace ? { namespace } : {}), ...labels };
  return applyOverridesFlag(call, {
    kind: 'Service',
    apiVersion: 'v1',
    metadata,
    spec: specOf(call, requested, known),
    status: { loadBalancer: {} },
  });
}

function exposeOne(
  call: KubectlCall,
  requested: ServiceParameters,
  printer: ResourcePrinter,
  info: ResourceInfo,
): void {
  const service = serviceFor(call, requested, info);
  if (getDryRunStrategy(call) === 'client') {
    printer.print(service, call.environment.stdout);
    return;
  }
  const body = call.flags.bool('save-config') ? withLastApplied(service) : service;
  const path = collectionPath(
    call.factory.mapper().forKind(body.apiVersion, body.kind),
    call.factory.namespace().namespace,
  );
  printer.print(call.factory.request('POST', path, { body, query: writeQuery(call) }), call.environment.stdout);
}

export const expose: KubectlVerb = {
  command: 'expose',
  asksFirst: 'server',
  *run(call): Program<number> {
    const { flags } = call;
    getDryRunStrategy(call);

    const printer = operationPrinter(call, 'exposed', { keepOrder: getDryRunStrategy(call) === 'client' });
    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      args: call.args,
      continueOnError: true,
      flatten: true,
    });
    const [selector, labels, port] = ['selector', 'labels', 'port'].map((name) => flags.string(name));
    const requested: ServiceParameters = { selector: undefined, labels: undefined, ports: port ? port.split(',') : [] };
    yield* result.visit((found) => {
      const info = typedInfo(found, clientReleaseOf(call.environment));
      requireExposure(info);
      if (selector) requested.selector ??= parseLabels(selector, 'unexpected empty label key');
      if (labels) requested.labels ??= parseLabels(labels, 'unexpected empty label key');
      exposeOne(call, requested, printer, info);
    });

    return 0;
  },
};
