// Builds the resource info for an object by mapping its kind to an API resource.
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall } from '../call.ts';
import type { RestMapping } from '../discovery/mapping.ts';
import { CommandError, NoKindMatch, Unreachable } from '../errors.ts';
import type { ResourceBuilderOptions, ResourceInfo } from './types.ts';

export type ResourceBuilderContext = Pick<KubectlCall, 'factory' | 'environment'> & Partial<Pick<KubectlCall, 'flags'>>;

/** One item from a source: a resource info or an error. */
export type ResourceSourceItem = { info: ResourceInfo } | { error: Error };

/** Guesses a mapping from the kind, for use without a server. */
export function guessMapping(apiVersion: string, kind: string): RestMapping {
  const slash = apiVersion.indexOf('/');
  const lower = kind.toLowerCase();
  return {
    group: slash < 0 ? '' : apiVersion.slice(0, slash),
    version: apiVersion.slice(slash + 1),
    kind,
    resource: /(s|x|ch|sh)$/.test(lower)
      ? `${lower}es`
      : lower.endsWith('y')
        ? `${lower.slice(0, -1)}ies`
        : `${lower}s`,
    singular: lower,
    shortNames: [],
    categories: [],
    namespaced: true,
    verbs: [],
  };
}

/**
 * Maps an object's kind using the first discovery response, so kinds created since then are not found. Without an
 * apiVersion, a core kind is mapped with an empty version, which the server does not serve.
 */
function findMapping(
  { factory }: ResourceBuilderContext,
  { apiVersion, kind }: Json,
  source: string,
): RestMapping | NoKindMatch {
  try {
    const found = factory.mapper().forKind(apiVersion || 'v1', kind);
    return apiVersion ? found : { ...found, version: '' };
  } catch (error) {
    if (error instanceof NoKindMatch)
      return apiVersion ? error : new NoKindMatch(`no matches for kind ${goQuote(kind)} in version ""`);
    if (error instanceof Unreachable)
      throw new CommandError(`unable to recognize ${goQuote(source)}: ${error.sentence}`);
    throw error;
  }
}

/** Returns an object's name and namespace. Non-string values become ''. */
export function nameAndNamespaceOf({ metadata }: Json): { name: string; namespace: string } {
  const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
  return { name: textOf(metadata?.name), namespace: textOf(metadata?.namespace) };
}

function mappingOf(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  object: Json,
  source: string,
): RestMapping {
  if (options.local) return guessMapping(object.apiVersion ?? '', object.kind);
  const found = findMapping(context, object, source);
  if (!(found instanceof NoKindMatch)) return found;
  const { name, namespace } = nameAndNamespaceOf(object);
  throw new CommandError(
    `resource mapping not found for name: ${goQuote(name)} namespace: ${goQuote(namespace)} from ${goQuote(source)}: ${found.message}\nensure CRDs are installed first`,
  );
}

export function buildResourceInfo(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  object: Json,
  source: string,
): ResourceInfo {
  context.environment.noteManifest?.({ kind: String(object.kind), ...nameAndNamespaceOf(object) });
  return {
    mapping: mappingOf(context, options, object, source),
    ...nameAndNamespaceOf(object),
    object,
    source,
  };
}

/** Builds the info for a list item whose kind differs from the list's. */
export function buildListItemInfo(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  item: Json,
  source: string,
): ResourceInfo {
  const mapping = options.local ? guessMapping(item.apiVersion ?? '', item.kind) : findMapping(context, item, source);
  if (mapping instanceof NoKindMatch) throw new CommandError(`unable to recognize ${mapping.message}`);
  return {
    mapping,
    ...nameAndNamespaceOf(item),
    object: item,
    source,
  };
}
