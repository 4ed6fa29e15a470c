// The hooks with which a resource customizes the generic request handlers.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import type { ResourceContext } from '../context.ts';

export interface RegistryHooks {
  /** Sets server-allocated fields in place. `old` is undefined on create. Throws if allocation fails. */
  allocate?(context: ResourceContext, object: Json, old: KubeObject | undefined): void;
  /** Rejects content that the user may not set, even though the write itself is authorized. Runs before validation. */
  authorizeWrite?(context: ResourceContext, object: Json, old: KubeObject | undefined): void;
  created?(context: ResourceContext, object: KubeObject): void;
  deleted?(context: ResourceContext, object: KubeObject): void;
  /** Mutates the object in place when it is marked for deletion. */
  deleting?(object: Json, now: number): void;
  /** Finalizers added to the object when it is marked for deletion. */
  readonly deletionFinalizers?: readonly string[];
  /** DELETE responds with the deleted object instead of a Status. */
  readonly returnsDeletedObject?: boolean;
  /** PUT creates the object if it does not exist. */
  readonly createsOnUpdate?: boolean;
  /** Create keeps the status sent in the request. */
  readonly keepsStatusOnCreate?: boolean;
  /** For virtual (unstored) resources: `find` and `list` serve reads, and `answer` builds the response to a create. */
  find?(context: ResourceContext, name: string): KubeObject | undefined;
  list?(context: ResourceContext): KubeObject[];
  toResponse?(context: ResourceContext, object: Json): Json;
}
