// Types of stored API objects, and the mapping from resource names to them. Use `import type`: this file has no runtime
// code.
import type { Json } from '#lib/json.ts';
import type { KubeObject, ObjectMeta, StoredObject } from '../apimachinery/object.ts';
import type { Binding, BuiltInGroup, BuiltInResources, Eviction } from './facts/types.d.ts';

export type * from './facts/types.d.ts';

/**
 * The object type of a resource: `Pod` for `'pods'`, and `StoredObject` for a custom resource or a name of type `string`.
 */
export type ObjectOf<R extends string> = R extends keyof BuiltInResources ? BuiltInResources[R] : StoredObject;

/** The group of a custom resource contains a dot and is not built in. */
type IsCustomResource<R extends string> = R extends `${string}.${infer Group}`
  ? Group extends BuiltInGroup
    ? false
    : Group extends `${string}.${string}`
      ? true
      : false
  : false;

type ValidName<R extends string> = string extends R
  ? R
  : R extends keyof BuiltInResources
    ? R
    : IsCustomResource<R> extends true
      ? R
      : never;

/** A resource name as a parameter. A literal that names neither a built-in nor a custom resource does not compile. */
export type ResourceName<R extends string> = R & NoInfer<ValidName<R>>;

/** Accepts the type of the resource or an untyped `KubeObject`, and rejects a kind with conflicting fields. */
export type ObjectFor<R extends string> = KubeObject & Partial<NewObject<ObjectOf<R>>>;

/** An object that has not been created yet, and so has no UID. */
export type NewObject<T extends KubeObject> = { [Field in keyof T]: Field extends 'metadata' ? ObjectMeta : T[Field] };

/** Makes every field optional, at any depth, and leaves enumerations to validation. `Absent` is `null` in a patch. */
type Sparse<T, Absent> = T extends readonly (infer Item)[]
  ? readonly Sparse<Item, Absent>[]
  : T extends object
    ? { [Field in keyof T]?: Sparse<T[Field], Absent> | Absent }
    : T extends string
      ? string
      : T;

/** The body of a create request. It may omit the fields that have defaults. Pods have subresources with kinds of their own. */
export type CreateBody<R extends string> = R extends keyof BuiltInResources
  ? Sparse<BuiltInResources[R] | (R extends 'pods' ? Binding | Eviction : never), never> & {
      metadata: Partial<ObjectMeta>;
    }
  : { metadata: Partial<ObjectMeta>; [field: string]: Json };

interface JsonPatchOperation {
  op: 'add' | 'remove' | 'replace' | 'move' | 'copy' | 'test';
  path: string;
  from?: string;
  value?: unknown;
}

/** The body of a merge patch or a JSON patch. */
export type PatchBody<R extends string> = Sparse<ObjectOf<R>, null> | readonly JsonPatchOperation[];
