// Explains a Gateway or a route that does not serve requests, from the graph that the Gateway controller builds.

import {
  buildGatewayGraph,
  type GatewayGraph,
  type GraphGateway,
  type GraphRoute,
} from '#kubernetes/addons/controllers/gateway/graph.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isSimilarName } from '#lib/formats/editDistance.ts';
import type { Json } from '#lib/json.ts';
import { findRefusalOf } from '../hosts/refusals.ts';
import { describeStep, findCondition, withSteps, yamlStep } from '../objects.ts';
import { showStatus } from '../status.ts';
import { kubectlCommand, locate, printingError, sentence, step } from '../steps.ts';
import type { Answer, Location, Step, WhyContext } from '../types.ts';
import { explainBackend } from './ingress.ts';
import { findOnly, formatList } from './peers.ts';

/** Empty if the Gateway API is not installed. */
export const listGatewayObjects = (resource: string, { cluster, client }: WhyContext) => {
  const name: string = `${resource}.gateway.networking.k8s.io`;
  return cluster.transport && cluster.server.resourceNamed(name) ? client.list(name) : [];
};

export function buildGraph(context: WhyContext): GatewayGraph {
  const { client } = context;
  return buildGatewayGraph({
    gateways: listGatewayObjects('gateways', context),
    routes: ['httproutes', 'grpcroutes'].flatMap((resource) => listGatewayObjects(resource, context)),
    grants: listGatewayObjects('referencegrants', context),
    services: client.list('services'),
    secrets: client.list('secrets'),
    namespaces: client.list('namespaces'),
    slices: client.list('endpointslices.discovery.k8s.io'),
  });
}

/** `listeners` limits the listeners that matter. */
function explainGateway(
  { object, listeners: all }: GraphGateway,
  context: WhyContext,
  listeners = all,
): Answer | undefined {
  const { name } = object.metadata;
  const requested: string = object.spec.gatewayClassName;
  const classes = listGatewayObjects('gatewayclasses', context).map(({ metadata }) => metadata.name);
  if (!classes.includes(requested)) {
    const params = { name, requested, classes: formatList(classes) };
    return {
      steps: [
        step(sentence('routes.gatewayClass', params), kubectlCommand('get', object), requested),
        step(sentence('routes.gatewayClasses', params), 'kubectl get gatewayclasses', /CONTROLLER|No resources/),
      ],
      cause: {
        text: sentence('routes.noGatewayClass', params),
        where: [locate(object, 'spec.gatewayClassName'), { kind: 'GatewayClass', name: requested }],
      },
    };
  }

  const listener = listeners.find(({ isValid }) => !isValid);
  const problem = listener?.conditions.find(({ status }) => status === 'False');
  if (!listener || !problem) return undefined;

  const params = { name, listener: listener.spec.name, reason: problem.reason, message: problem.message };
  return {
    steps: [printingError(describeStep(sentence('routes.listenerInvalid', params), object, problem.reason))],
    cause: {
      text: sentence('routes.listener', params),
      where: [locate(object, `spec.listeners[${all.indexOf(listener)}]`)],
    },
  };
}

function explainMissingParent(route: KubeObject, graph: GatewayGraph): Answer {
  const { name, namespace: own = '' } = route.metadata;
  const [ref] = route.spec.parentRefs ?? [];
  const gateways = graph.gateways.map(({ object }) => object);
  const meant = findOnly(gateways.filter(({ metadata }) => isSimilarName(metadata.name, ref?.name ?? '')));
  const params = {
    kind: route.kind,
    name,
    parent: ref ? `${ref.namespace ?? own}/${ref.name}` : '<none>',
    gateways: formatList((meant ? [meant] : gateways).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)),
  };
  return {
    steps: [
      yamlStep(sentence('routes.parent', params), route, 'spec:'),
      step(sentence('routes.gateways', params), 'kubectl get gateways -A', /CLASS|No resources/),
    ],
    cause: {
      text: sentence('routes.noGateway', params),
      where: [locate(route, ref ? 'spec.parentRefs[0]' : 'spec.parentRefs')],
    },
  };
}

function explainParent({ object }: GraphRoute, parent: GraphRoute['parents'][number], context: WhyContext): Answer {
  const { ref, gateway, conditions } = parent;
  const reason = conditions[0]?.reason ?? '';
  const specs: Json[] = gateway.listeners.map(({ spec }) => spec);
  const params = {
    kind: object.kind,
    name: object.metadata.name,
    namespace: object.metadata.namespace ?? '',
    gateway: gateway.object.metadata.name,
    reason,
    section: [ref.sectionName, ref.port].filter(Boolean).join(':'),
    listeners: formatList(specs.map(({ name, port }) => `${name}:${port}`)),
    hostnames: formatList(object.spec.hostnames ?? []),
    accepted: formatList(specs.flatMap(({ hostname }) => hostname ?? [])),
  };
  const steps: Step[] = [printingError(describeStep(sentence('routes.notAccepted', params), object, reason))];
  const ofListener = (field: string): Location =>
    locate(gateway.object, `spec.listeners[${specs.length === 1 ? 0 : ''}].${field}`);
  const where: Record<string, Location[]> = {
    NoMatchingParent: [locate(object, `spec.parentRefs[${object.spec.parentRefs.indexOf(ref)}]`), ofListener('name')],
    NotAllowedByListeners: [ofListener('allowedRoutes'), locate(object, 'metadata.namespace')],
    NoMatchingListenerHostname: [ofListener('hostname'), locate(object, 'spec.hostnames')],
  };
  const found = where[reason];
  if (!found) return withSteps(steps, explainGateway(gateway, context) ?? { steps: [] });

  return {
    steps: [...steps, yamlStep(sentence('routes.listeners', params), gateway.object, 'listeners:')],
    cause: { text: sentence(`routes.${reason}`, params), where: found },
  };
}

function explainMissingGrant(route: KubeObject, ref: Json, context: WhyContext): Answer {
  const { name, namespace: from = '' } = route.metadata;
  const params = { kind: route.kind, name, from, service: ref.name, namespace: ref.namespace };
  const grants = listGatewayObjects('referencegrants', context).filter(
    ({ metadata }) => metadata.namespace === ref.namespace,
  );
  return {
    steps: [
      printingError(describeStep(sentence('routes.notPermitted', params), route, 'RefNotPermitted')),
      step(
        sentence('routes.grants', { ...params, names: formatList(grants.map(({ metadata }) => metadata.name)) }),
        `kubectl get referencegrants -n ${ref.namespace} -o yaml`,
        'items',
      ),
    ],
    cause: {
      text: sentence('routes.noGrant', params),
      where:
        grants.length > 0
          ? grants.map((grant) => locate(grant, 'spec'))
          : [{ text: sentence('routes.newGrant', params) }],
    },
  };
}

/** `rule` limits the backends to those of one rule. */
export function explainRouteBackends(
  { object, backends }: GraphRoute,
  context: WhyContext,
  rule?: number,
): Answer | undefined {
  for (const [i, resolved] of backends.entries())
    for (const [j, { problem }] of (rule ?? i) === i ? resolved.entries() : []) {
      const ref = object.spec.rules[i].backendRefs[j];
      if (problem?.reason === 'RefNotPermitted') return explainMissingGrant(object, ref, context);
      const field = `spec.rules[${i}].backendRefs[${j}]`;
      if (problem && problem.reason !== 'BackendNotFound') {
        const params = { kind: object.kind, name: object.metadata.name, message: problem.message };
        return {
          steps: [printingError(describeStep(sentence('routes.unresolved', params), object, problem.reason))],
          cause: { text: sentence('routes.invalidBackend', params), where: [locate(object, field)] },
        };
      }
      const answer = explainBackend({ owner: object, field, namespace: object.metadata.namespace, ...ref }, context);
      if (answer) return answer;
    }
  return undefined;
}

/** Returns undefined if a Gateway has accepted the route. */
export function explainAttachment(object: KubeObject, graph: GatewayGraph, context: WhyContext): Answer | undefined {
  const route = graph.routes.find((each) => each.object.metadata.uid === object.metadata.uid);
  const parent = route?.parents.find(({ conditions }) => conditions.length === 0) ?? route?.parents[0];
  if (!route || !parent) return explainMissingParent(object, graph);
  return (
    explainGateway(parent.gateway, context, []) ??
    (parent.conditions.length > 0 ? explainParent(route, parent, context) : undefined)
  );
}

/** For a valid Gateway, or a valid route of it. Returns undefined if a controller has put it into effect. */
function explainController(object: KubeObject, gateway: KubeObject, context: WhyContext): Answer | undefined {
  const hasStatus = object.kind === 'Gateway' || object.status?.parents?.length > 0;
  if (hasStatus && findCondition(gateway, 'Programmed')?.status === 'True') return undefined;

  const steps = showStatus(gateway, context);
  const name: string = gateway.spec.gatewayClassName;
  const gatewayClass = context.client.get('gatewayclasses.gateway.networking.k8s.io', name);
  const controller: string = gatewayClass.spec.controllerName;
  const flags = [`--gatewayclass=${name}`, `--gateway-ctlr-name=${controller}`];
  const deployment = context.client
    .list('deployments.apps')
    .find(({ spec }) => spec.template.spec.containers.some(({ args }) => flags.every((flag) => args?.includes(flag))));
  if (deployment && deployment.spec.replicas !== 0)
    return { steps, next: findRefusalOf(/^nginx-gateway$/, context) ?? { about: 'workload', object: deployment } };
  if (!deployment && findCondition(gatewayClass, 'Accepted')?.status === 'True') return { steps };

  const where = deployment
    ? [locate(deployment, 'spec.replicas')]
    : [locate(gateway, 'spec.gatewayClassName'), locate(gatewayClass, 'spec.controllerName')];
  return { steps, cause: { text: sentence('routes.classNotServed', { name, controller }), where } };
}

export function explainGatewayObject(object: KubeObject, graph: GatewayGraph, context: WhyContext): Answer {
  const isSame = (each: { object: KubeObject }): boolean => each.object.metadata.uid === object.metadata.uid;
  const gateway = graph.gateways.find(isSame);
  const route = graph.routes.find(isSame);
  const answer = gateway
    ? explainGateway(gateway, context)
    : (explainAttachment(object, graph, context) ?? (route && explainRouteBackends(route, context)));
  const parent = gateway ?? route?.parents.find(({ conditions }) => conditions.length === 0)?.gateway;
  return answer ?? (parent && explainController(object, parent.object, context)) ?? { steps: [], state: 'healthy' };
}
