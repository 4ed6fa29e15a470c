// Distinguishes the values that a user gave an object from those that the cluster filled in.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { applySchemaDefaults } from '#kubernetes/apis/decode.ts';
import { findBuiltInByKind, splitGroupVersion } from '#kubernetes/apis/resources.ts';
import { deepCopy, isObject } from '#lib/json.ts';

/** One scalar of an object. */
interface Leaf {
  /** The place and the value. An item of a list is identified by its name, and never by its position. */
  id: string;
  parent: Record<string, unknown>;
  field: string;
}

const generatedKey = /\/(last-applied-configuration|revision|restartedAt|daemonset\.template\.generation)$|^timeAdded$/;

function listLeaves(parent: Record<string, unknown>, path = ''): Leaf[] {
  return Object.entries(parent).flatMap(([field, value]) => {
    const place = `${path}/${Array.isArray(parent) ? (isObject(value) && value.name) || '' : field}`;
    if (generatedKey.test(field) || value === undefined || value === null) return [];
    return typeof value === 'object'
      ? listLeaves(value as Leaf['parent'], place)
      : { id: `${place}=${value}`, parent, field };
  });
}

const listValues = ({ metadata: { labels, annotations }, status: _, ...fields }: KubeObject): Leaf[] =>
  listLeaves({ ...fields, labels, annotations });

/** The API server allocates these unless a client writes them. */
const allocatedFields = /\/(nodePort|clusterIP)s?\/?=/;

/** The default of `targetPort` is the port that the user gave, so it counts as theirs. */
function isFilledIn(object: KubeObject, id: string): boolean {
  const allocated = allocatedFields.exec(id)?.[1];
  if (allocated) return !JSON.stringify(object.metadata.managedFields ?? []).includes(`"f:${allocated}"`);
  const copy = deepCopy(object);
  const leaf = listValues(copy).find((each) => each.id === id);
  if (!leaf || Array.isArray(leaf.parent)) return false;
  const { parent, field } = leaf;
  if (field === 'targetPort') return false;
  // The generators of kubectl derive a label and a selector from the name.
  if (['app', 'run'].includes(field) && parent[field] === object.metadata.name) return true;
  delete parent[field];
  const resource = findBuiltInByKind({ ...splitGroupVersion(copy.apiVersion), kind: copy.kind });
  if (resource) applySchemaDefaults(copy, resource.schema, resource.typeName);
  resource?.logic.applyDefaults?.(copy);
  return parent[field] !== undefined && listValues(copy).some((each) => each.id === id);
}

/** Whether `earlier` has a value that the user gave, which is neither in the original object nor in the final one. */
export function hasReplacedValue(original: KubeObject | undefined, earlier: KubeObject, final: KubeObject): boolean {
  const kept = new Set([...(original ? listValues(original) : []), ...listValues(final)].map(({ id }) => id));
  const places = new Set(original && listValues(original).map(({ id }) => id.split('=', 1)[0]));
  return listValues(earlier).some(
    ({ id }) => !kept.has(id) && (places.has(id.split('=', 1)[0]) || !isFilledIn(earlier, id)),
  );
}
