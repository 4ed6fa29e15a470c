// Label and field selectors for list, watch and deletecollection requests.

import { getOwn } from '#lib/json.ts';
import { parseFieldSelector } from '../apimachinery/fields.ts';
import { parseSelector } from '../apimachinery/labels.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { badRequest } from '../apimachinery/status.ts';
import type { ResourceDefinition } from '../apis/resources.ts';
import { getQueryParam, type RequestContext, type ResourceContext } from './context.ts';

export type SelectionPredicate = (object: KubeObject) => boolean;

/** Returns the name that the field selector requires, such as `web` for `metadata.name=web`. */
export function selectedName(context: RequestContext): string | undefined {
  const text = getQueryParam(context, 'fieldSelector');
  if (!text?.includes('metadata.name')) return undefined;
  try {
    return (
      parseFieldSelector(text).find(({ field, operator }) => field === 'metadata.name' && operator === '=')?.value ||
      undefined
    );
  } catch {
    return undefined; // The list handler reports the invalid selector.
  }
}

/** Builds a predicate from the request's selectors. Throws BadRequest if a selector is invalid. */
export function buildSelectionPredicate(context: ResourceContext): SelectionPredicate {
  const { resource } = context;
  const labels = getQueryParam(context, 'labelSelector') ?? '';
  const fields = getQueryParam(context, 'fieldSelector') ?? '';
  const name = context.info.name;
  if (!labels && !fields && name === undefined) return () => true;
  if (name !== undefined && fields && selectedName(context) !== name)
    throw badRequest("fieldSelector metadata.name doesn't match requested name");

  const matches = compileSelectors(resource, labels, fields);
  return name === undefined ? matches : (object) => object.metadata.name === name && matches(object);
}

/** Builds a predicate from a label selector and a field selector. Throws BadRequest if either is invalid. */
export function compileSelectors(resource: ResourceDefinition, labels: string, fields: string): SelectionPredicate {
  try {
    const labelSelector = parseSelector(labels);
    const getters = parseFieldSelector(fields).map(({ field, operator, value }) => {
      const get = fieldGetter(field, resource);
      return (object: KubeObject) => (get(object) === value) === (operator === '=');
    });
    return (object) => labelSelector.matches(object.metadata.labels) && getters.every((matches) => matches(object));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw badRequest(error.message);
  }
}

const commonFieldGetters: Readonly<Record<string, (object: KubeObject) => string>> = {
  'metadata.name': (object) => object.metadata.name,
  'metadata.namespace': (object) => object.metadata.namespace ?? '',
};

function fieldGetter(
  field: string,
  { logic, namespaced, isCustom }: ResourceDefinition,
): (object: KubeObject) => string {
  const known = logic.selectableFields ?? {};
  const hasOwn = Object.keys(known).length > 0;
  const specific = getOwn(known, field);
  if (specific) return specific;

  const common = getOwn(commonFieldGetters, field);
  if (common && (namespaced || !hasOwn || field !== 'metadata.namespace')) return common;

  // Upstream's error message differs between kinds with and without kind-specific selectable fields.
  if (!hasOwn && !isCustom)
    throw new Error(
      `${JSON.stringify(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`,
    );

  throw new Error(logic.unknownFieldText?.(field) ?? `field label not supported: ${field}`);
}
