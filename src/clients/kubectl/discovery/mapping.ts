// Describes an API resource as reported by discovery, and the interface that resolves user input to resources.

import { isPathSegmentName } from '#kubernetes/apimachinery/names.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { CommandError } from '../errors.ts';

/** Combines meta.RESTMapping and metav1.APIResource. */
export interface RestMapping {
  group: string;
  version: string;
  kind: string;
  /** The plural name, such as `deployments`. */
  resource: string;
  singular: string;
  shortNames: readonly string[];
  categories: readonly string[];
  namespaced: boolean;
  verbs: readonly string[];
}

/** With `typed`, discovery failures are not logged. This mimics Go's typed clients, which need no discovery. */
export interface MapperLookupOptions {
  typed?: boolean;
}

/**
 * Resolves names to API resources. If the server is unreachable, its methods log each attempt and throw Unreachable.
 */
export interface RestMapper {
  /**
   * Resolves an argument such as `po`, `pods`, `deploy.apps`, `deployments.v1.apps` or a kind. Throws `the server
   * doesn't have a resource type "x"` if there is no match.
   */
  forArgument(name: string, options?: MapperLookupOptions): RestMapping;
  /**
   * Like `forArgument`, but returns undefined if there is no match. With `kinds: false`, kinds are not matched
   * (upstream: ResourceFor).
   */
  find(name: string, options?: { kinds?: boolean }): RestMapping | undefined;
  /** Throws NoKindMatch: `no matches for kind "X" in version "y"`. */
  forKind(apiVersion: string, kind: string, options?: MapperLookupOptions): RestMapping;
  /**
   * Returns the resources in a category such as `all`, or undefined if the name is not a category or the server is
   * unreachable.
   */
  category(name: string): readonly RestMapping[] | undefined;
  /** Every resource in the preferred version of its group, in the server's order. */
  all(): readonly RestMapping[];
  /**
   * Lists the served group versions, such as `v1` and `apps/v1`, except those whose aggregated API server is
   * unavailable.
   */
  groupVersions(): readonly string[];
  /** Returns the group versions whose aggregated API server is unavailable. */
  staleGroupVersions(): readonly string[];
  /** Discards cached discovery data so that newly created kinds are found. */
  reset(): void;
}

/** Throws if the text is not usable as a single URL path segment (upstream: path.IsValidPathSegmentName). */
function validatePathSegment(label: string, text: string): void {
  const problems = isPathSegmentName(text);
  if (problems.length > 0) throw new CommandError(`invalid ${label} ${goQuote(text)}: [${problems.join(' ')}]`);
}

/** Builds a request path such as `/api/v1/namespaces/ns/pods/name/sub`. Throws if the name is empty. */
export function buildResourcePath(
  mapping: RestMapping,
  namespace: string | undefined,
  name?: string,
  subresource?: string,
): string {
  const { group, version } = mapping;
  if (name === '') throw new CommandError('resource name may not be empty');
  if (name !== undefined) validatePathSegment('resource name', name);
  if (mapping.namespaced && namespace) validatePathSegment('namespace', namespace);
  const root = group ? `/apis/${group}` : '/api';
  const scope = mapping.namespaced && namespace ? `/namespaces/${namespace}` : '';
  return `${root}${version ? `/${version}` : ''}${scope}/${mapping.resource}${name === undefined ? '' : `/${name}`}${subresource ? `/${subresource}` : ''}`;
}

/** Formats a kind with its group, such as `Deployment.apps` or `Pod`. */
export const formatGroupKind = ({ kind, group }: RestMapping): string => (group ? `${kind}.${group}` : kind);
