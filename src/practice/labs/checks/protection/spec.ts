// The `objects` field of an `unchanged` check: selections of objects that must stay as they were at the start.
import type { JsonSchema } from '../kind.ts';
import { type CheckTarget, targetFields } from '../target.ts';
import { isLabelSelector } from '../traffic/spec.ts';

/** Without `resource`, a selection covers every kind in its namespace. Without `namespace`, it covers all namespaces. */
export interface ProtectedSelection extends Partial<CheckTarget> {
  /** Objects that may change: `NAME`, `RESOURCE/NAME` or `RESOURCE/*`. */
  except?: string[];
  /** The only field paths that are protected. An empty list forbids only deletion. */
  fields?: string[];
  /** Field paths that may change. */
  ignore?: string[];
  allowRecreate?: boolean;
  allowDelete?: boolean;
  forbidNew?: boolean;
  /** Also protect objects that have a controller, such as the Pods of a Deployment. */
  includeOwned?: boolean;
}

const list = (description: string): JsonSchema => ({
  type: 'array',
  items: { type: 'string', minLength: 1 },
  description,
});
const flag = (description: string): JsonSchema => ({ type: 'boolean', description });

export const selectionsField: JsonSchema = {
  type: 'array',
  minItems: 1,
  description: 'Selections of objects that must not change: a namespace, a resource, or part of either',
  items: {
    type: 'object',
    properties: {
      ...targetFields,
      namespace: { type: 'string', minLength: 1, description: 'The namespace; defaults to all namespaces' },
      except: list('Objects that may change: NAME, RESOURCE/NAME or RESOURCE/*'),
      fields: list('The only field paths that are protected; [] forbids only deletion'),
      ignore: list('Field paths that may change, such as spec.replicas or spec.template.spec.containers.*.image'),
      allowRecreate: flag('True if an object may be deleted and recreated with the same content'),
      allowDelete: flag('True if an object may be deleted'),
      forbidNew: flag('True if no object may be added; test Pods count only if the resource is pods'),
      includeOwned: flag('True to also protect objects that have a controller, such as the Pods of a Deployment'),
    },
    additionalProperties: false,
  },
};

/** Returns the errors that the schema cannot express. */
export const validateSelections = (selections: readonly ProtectedSelection[]): string[] =>
  selections.flatMap(({ resource, namespace, selector }) => [
    ...((resource ?? namespace) ? [] : ['a selection needs a resource or a namespace']),
    ...(!selector || isLabelSelector(selector) ? [] : [`"${selector}" is not a label selector`]),
  ]);
