// Resolves the name of a resource type as kubectl does: by its plural, singular, short name or kind, with or without its
// group.
import { builtInResources, formatGroupResource } from '#kubernetes/apis/resources.ts';
import type { Json } from '#lib/json.ts';
import { parseYamlDocuments } from '#lib/yaml/yaml.ts';

interface NamedResource {
  group: string;
  resource: string;
  kind: string;
  singular?: string;
  shortNames?: readonly string[];
  namespaced: boolean;
}

const addon = (group: string, kind: string, resource: string, shortNames: string[], namespaced = true) => ({
  group,
  kind,
  resource,
  shortNames,
  namespaced,
});

/** The custom resources of the exam's curriculum, which a profile or a published manifest defines. */
const listAddonResources = (): NamedResource[] => [
  addon('gateway.networking.k8s.io', 'GatewayClass', 'gatewayclasses', ['gc'], false),
  addon('gateway.networking.k8s.io', 'Gateway', 'gateways', ['gtw']),
  addon('gateway.networking.k8s.io', 'HTTPRoute', 'httproutes', []),
  addon('gateway.networking.k8s.io', 'GRPCRoute', 'grpcroutes', []),
  addon('gateway.networking.k8s.io', 'ReferenceGrant', 'referencegrants', ['refgrant']),
  addon('autoscaling.k8s.io', 'VerticalPodAutoscaler', 'verticalpodautoscalers', ['vpa']),
  addon('cert-manager.io', 'Certificate', 'certificates', ['cert', 'certs']),
  addon('cert-manager.io', 'Issuer', 'issuers', ['iss']),
  addon('cert-manager.io', 'ClusterIssuer', 'clusterissuers', ['ciss'], false),
];

export const describeCustomResource = ({ spec }: Json): NamedResource => ({
  group: spec?.group,
  resource: spec?.names?.plural,
  kind: String(spec?.names?.kind),
  singular: spec?.names?.singular,
  shortNames: Array.isArray(spec?.names?.shortNames) ? spec.names.shortNames : [],
  namespaced: spec?.scope === 'Namespaced',
});

function listDefinedResources(text: string): NamedResource[] {
  if (!text.includes('CustomResourceDefinition')) return [];
  try {
    return parseYamlDocuments(text)
      .filter((document) => document?.kind === 'CustomResourceDefinition')
      .map(describeCustomResource);
  } catch {
    // The file is not YAML, or the task is to repair it.
    return [];
  }
}

/** A version can precede the group, as in `deployments.v1.apps`. The first match wins, so list the core group first. */
export function findResource(text: string, candidates: readonly NamedResource[]): NamedResource | undefined {
  const [, name, group] = /^([^.]*)(?:\.(?:v\d\w*(?:\.|$))?(.*))?$/.exec(text.toLowerCase()) ?? [];
  const matches = candidates.filter(
    ({ resource, kind, singular, shortNames = [] }) =>
      name !== undefined && [resource, kind.toLowerCase(), singular, ...shortNames].includes(name),
  );
  if (group === undefined) return matches[0];
  return (
    matches.find((each) => each.group === group) ?? matches.find((each) => `${each.group}`.startsWith(`${group}.`))
  );
}

export const listBuiltInResources = (): NamedResource[] => [
  ...builtInResources.filter(({ group }) => group === ''),
  ...builtInResources.filter(({ group }) => group !== ''),
];

/** Knows the built-in resources, those that the lab's files define, and those of common add-ons. */
export function createResourceResolver(
  texts: readonly string[],
): (text: string) => { name: string; namespaced: boolean } | undefined {
  let custom: NamedResource[] | undefined;
  const builtIn = listBuiltInResources();
  return (text) => {
    const listCustom = (): NamedResource[] => {
      custom ??= [...texts.flatMap(listDefinedResources), ...listAddonResources()];
      return custom;
    };
    const found = findResource(text, builtIn) ?? findResource(text, listCustom());
    return found && { name: formatGroupResource(found), namespaced: found.namespaced };
  };
}
