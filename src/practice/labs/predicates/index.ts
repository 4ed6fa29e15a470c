// Registers the predicates that lab conditions share as CEL functions. docs/predicates.md describes them.
import type { Environment } from '@marcbachmann/cel-js';
import { toCel } from '#kubernetes/apimachinery/cel/cel.ts';
import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { matchesLabelSelector } from '#kubernetes/apis/support/selectors.ts';
import type { Container, LabelSelector, Node, Pod } from '#kubernetes/apis/types.ts';
import { parseImageReference, toFamiliarName } from '#lib/formats/imageReference.ts';
import { inNetwork } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import { cleanPath } from '#linux/host/index.ts';
import * as autoscaling from './autoscaling.ts';
import * as containers from './containers.ts';
import * as extensions from './extensions.ts';
import * as mounts from './mounts.ts';
import * as objects from './objects.ts';
import * as routes from './routes.ts';
import * as scheduling from './scheduling.ts';
import * as workloads from './workloads.ts';

/** The shortest spelling of an image reference: `docker.io/library/nginx:latest` is `nginx`. */
const shortenImage = (image: string): string =>
  toFamiliarName(parseImageReference(image)?.name ?? image).replace(/:latest$/, '');

/** The predicates by CEL signature. They take and return plain JSON, and quantities. */
export const predicates: Readonly<Record<string, (...args: never[]) => unknown>> = {
  'conditions(dyn): list': objects.listConditions,
  'hasCondition(dyn, string): bool': objects.hasCondition,
  'describeCondition(dyn, string): string': objects.describeCondition,
  'describeKeys(dyn): string': objects.describeKeys,
  'fields(dyn): map': objects.flattenFields,
  'ownedBy(dyn, string): bool': objects.isOwnedBy,
  'ownedBy(dyn, string, string): bool': objects.isOwnedBy,

  'replicas(dyn): map': workloads.countReplicas,
  'rolloutComplete(dyn): bool': workloads.isRolloutComplete,
  'rolloutComplete(dyn, int): bool': workloads.isRolloutComplete,
  'describeRollout(dyn): string': workloads.describeRollout,
  'ownedPods(dyn, list): list': workloads.listOwnedPods,
  'scalesLike(dyn, string): bool': autoscaling.scalesLike,
  'scalesLike(dyn, string, list): bool': autoscaling.scalesLike,
  'scalesLike(dyn, string, list, int, int): bool': autoscaling.scalesLike,
  'describeScaling(dyn, string): string': autoscaling.describeScaling,

  'container(dyn, string): dyn': containers.getContainer,
  'mainContainer(dyn, string): dyn': containers.getMainContainer,
  'initContainers(dyn): list': containers.listInitContainers,
  'sidecars(dyn): list': containers.listSidecars,
  'allContainers(dyn): list': containers.listAllContainers,
  'containerStatuses(dyn): list': ({ status }: Pod) => status?.containerStatuses ?? [],
  'shortImage(string): string': shortenImage,
  'commandLine(dyn): list': containers.listCommandLine,
  'env(dyn): list': containers.listVariables,
  'envFrom(dyn): list': containers.listVariableSources,
  'containerPorts(dyn): list': ({ ports = [] }: Container) => ports,
  'portNumber(dyn, dyn): int': containers.resolvePort,
  'runAsUser(dyn, dyn): int': (pod: Pod, container: Container) => containers.getRunAs(pod, container, 'runAsUser'),
  'runAsGroup(dyn, dyn): int': (pod: Pod, container: Container) => containers.getRunAs(pod, container, 'runAsGroup'),

  'request(dyn, string): Quantity': containers.getRequest,
  'limit(dyn, string): Quantity': containers.getLimit,
  'podRequest(dyn, string): Quantity': containers.getPodRequest,
  'describeResources(dyn): string': containers.describeResources,
  'sameQuantity(dyn, dyn): bool': (a: string | number, b: string | number) => parseQuantity(a).equals(parseQuantity(b)),

  'cleanPath(string): string': cleanPath,
  'volumes(dyn): list': mounts.listVolumes,
  'volumeMounts(dyn): list': mounts.listVolumeMounts,
  'mounts(dyn): list': mounts.listMounts,
  'describeMount(dyn): string': mounts.describeMount,
  'describeMounts(dyn): list': mounts.describeMounts,

  'selects(dyn, dyn): bool': (selector: LabelSelector, labels: Record<string, string>) =>
    matchesLabelSelector(labels, selector),
  'requirements(dyn): list': scheduling.listRequirements,
  'requiresLabel(dyn, string, string): bool': scheduling.requiresLabel,
  'describeRequirements(dyn): list': scheduling.describeRequirements,
  'nodeName(dyn): string': (source: containers.PodSource) => containers.findPodSpec(source).nodeName ?? '',
  'nodeSelectorTerms(dyn): list': scheduling.listNodeSelectorTerms,
  'requiredTerms(dyn, string): list': scheduling.listRequiredTerms,
  'preferredTerms(dyn, string): list': scheduling.listPreferredTerms,
  'spreadConstraints(dyn): list': (source: containers.PodSource) =>
    containers.findPodSpec(source).topologySpreadConstraints ?? [],
  'tolerations(dyn): list': scheduling.listTolerations,
  'taints(dyn): list': scheduling.listTaints,
  'describeTaints(dyn): list': scheduling.describeTaints,
  'isCordoned(dyn): bool': ({ spec }: Node) => spec?.unschedulable ?? false,

  'inCidr(string, string): bool': inNetwork,
  'endpoints(dyn): list': routes.listEndpoints,
  'ingressPaths(dyn): list': routes.listIngressPaths,
  'ingressTls(dyn): list': routes.listIngressTls,
  'describeIngressBackend(dyn): string': routes.describeIngressBackend,
  'describeIngressRules(dyn): list': routes.describeIngressRules,
  'parentRefs(dyn): list': routes.listParentRefs,
  'parentStatuses(dyn): list': routes.listParentStatuses,
  'routeRules(dyn): list': routes.listRouteRules,
  'matchesOnlyPath(dyn): bool': routes.matchesOnlyPath,
  'describeRouteRules(dyn): list': routes.describeRouteRules,

  'containerPolicy(dyn, string): map': extensions.getContainerPolicy,
  'driverNodes(list, string): list': extensions.listDriverNodes,
  'isDefaultClass(dyn): bool': extensions.isDefaultClass,
  'nginxDirectives(string): list': extensions.listNginxDirectives,
};

/** For a predicate that is false, the CEL expression for Found. It receives the source text of the arguments. */
export const predicateDescriptions: Readonly<Record<string, (args: readonly string[]) => string>> = {
  rolloutComplete: ([workload]) => `describeRollout(${workload})`,
  hasCondition: (args) => `describeCondition(${args.join(', ')})`,
  requiresLabel: ([selector]) => `describeRequirements(${selector})`,
  sameQuantity: ([actual]) => `${actual}`,
  inCidr: ([address]) => `${address}`,
};

const celOriginals = new WeakMap<object, unknown>();

/** The inverse of `toCel`, which represents integers as bigints. Fields are converted only if a predicate reads them. */
function fromCel(value: Json): Json {
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return value.map(fromCel);
  if (typeof value !== 'object' || value === null) return value;
  const plain = {};
  for (const key of Object.keys(value))
    Object.defineProperty(plain, key, { enumerable: true, get: () => fromCel(value[key]) });
  celOriginals.set(plain, value);
  return plain;
}

/** A part of an argument, such as a Pod or a container, is returned without a copy. */
const resultToCel = (result: Json): unknown =>
  Array.isArray(result) ? result.map(resultToCel) : (celOriginals.get(result) ?? toCel(result));

export function registerPredicates(environment: Environment): Environment {
  for (const [signature, predicate] of Object.entries(predicates))
    environment.registerFunction(signature, (...args: unknown[]) =>
      resultToCel(Reflect.apply(predicate, undefined, args.map(fromCel))),
    );
  return environment;
}
