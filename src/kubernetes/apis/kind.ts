// The Kind interface: defaulting, validation, table rows and other behavior beyond a kind's schema. Each kind's
// directory exports one Kind, which is registered in `kinds`.

import type { Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import type { FieldError } from '../apimachinery/fieldErrors.ts';
import type { KubeObject } from '../apimachinery/object.ts';

/** The request details available to a kind's strategy. It deliberately gives no access to the cluster. */
export interface StrategyContext {
  /** The simulated time, in milliseconds. */
  now: number;
  /** The name of the requesting user. */
  user: string;
  groups?: readonly string[];
  uid?: string;
  extra?: Readonly<Record<string, readonly string[]>>;
}

/** A subresource that accepts the whole object in an update but applies only some of its fields. */
export interface SubresourceStrategy {
  /** Resets everything that this subresource may not change, in place. Metadata keeps its old value. */
  prepareForUpdate(object: Json, old: Json, context: StrategyContext): void;
  /** Replaces the kind's validateUpdate. */
  validateUpdate(object: Json, old: Json): FieldError[];
}

export interface TableContext {
  /** The current time, for ages. */
  now: number;
  /** All objects in the table, if it shows a list. */
  list?: readonly KubeObject[] | undefined;
}

/** A table cell as the API server sends it. Numbers are not converted to strings. */
export type TableRowCell = string | number | boolean | null;

/** The field paths that back the scale subresource. */
export interface ScalePaths {
  replicas: readonly string[];
  statusReplicas: readonly string[];
  /** The path of the selector in string form. */
  selector?: readonly string[];
}

/** `T` is the type of a stored object. Defaulting and validation receive unchecked input, so they do not use it. */
export interface Kind<T = Json> {
  /** The resource name, such as `pods` or `deployments.apps`. The other discovery data is in discovery.json. */
  readonly resource: string;

  /** Returns the members that differ in a release. */
  forRelease?(release: Release): Partial<Kind<T>>;

  /** Applies the defaults that schema.json lacks, in place (upstream: pkg/apis/<group>/<version>/defaults.go). */
  applyDefaults?(object: Json): void;
  /** Set if `applyDefaults` changes nothing outside `spec`, so that a status update can skip it. */
  readonly defaultsOnlySpec?: boolean;
  /**
   * Clears fields that a client may not set on create and fills in server-set fields, in place (upstream:
   * strategy.PrepareForCreate). Status has already been cleared.
   */
  prepareForCreate?(object: Json, context: StrategyContext): void;
  /**
   * Prepares an update, in place (upstream: strategy.PrepareForUpdate). Status has already been copied from `old`, and
   * generation is incremented automatically if the spec changed.
   */
  prepareForUpdate?(object: Json, old: KubeObject, context: StrategyContext): void;
  /**
   * Prepares an update of the status subresource, in place. Everything except status has already been copied from
   * `old`.
   */
  prepareForStatusUpdate?(object: Json, old: KubeObject, context: StrategyContext): void;
  /** Validates a new object, apart from metadata, which is validated for all kinds. */
  validate?(object: Json): FieldError[];
  /** Validates an update. `validate` is also called unless `validateUpdateOnly` is set. */
  validateUpdate?(object: Json, old: Json): FieldError[];
  validateStatusUpdate?(object: Json, old: Json): FieldError[];
  /** If set, updates call only validateUpdate, which decides which checks of `validate` apply. */
  readonly validateUpdateOnly?: boolean;
  /** The format of metadata.name. Defaults to a DNS-1123 subdomain. With `custom`, `validate` checks it. */
  readonly nameRule?: 'dns1123subdomain' | 'dns1123label' | 'dns1035label' | 'pathSegment' | 'custom';
  /** Allows finalizers without a domain prefix, as for the kinds of the extension API server. */
  readonly bareFinalizers?: boolean;
  /** Returns the messages of the Warning headers for a created or updated object. */
  warnings?(object: Json, old?: Json): string[];
  /** Returns the cells of the table row in the column order of tables.json, including priority 1 (wide) columns. */
  row?(object: T, context: TableContext): TableRowCell[];
  /**
   * Field selectors supported in addition to metadata.name and metadata.namespace: maps each field label to a getter.
   */
  readonly selectableFields?: Readonly<Record<string, (object: Json) => string>>;
  /** Overrides the error for an unsupported field selector. The default is `field label not supported: x`. */
  unknownFieldText?(field: string): string;
  /**
   * The grace period in seconds for a deletion without --grace-period (used by Pods). Undefined or 0 deletes the object
   * immediately.
   */
  graceSeconds?(object: Json): number;
  /** The field paths of the scale subresource. Defaults to spec.replicas, status.replicas and spec.selector. */
  readonly scale?: ScalePaths;
  /** Subresources other than status, keyed by name: `resize`, `approval`. */
  readonly parts?: Readonly<Record<string, SubresourceStrategy>>;
  /** A warning returned with every request for this API version. */
  readonly deprecation?: string;
  /**
   * With 'spec', metadata.generation starts at 1 and increases with every change outside metadata and status. Other
   * kinds have no generation.
   */
  readonly generation?: 'spec' | 'none';
  /** Whether an update must specify resourceVersion. More specific than `unconditional`. */
  readonly requiresResourceVersion?: boolean;
  /** The path of the Pod template: ['spec','template'] for Deployments, [] for Pods. */
  readonly podTemplate?: readonly string[];
  /**
   * Conversion between this served version and the storage version, for kinds served in several versions (HPA, Event).
   */
  toStored?(object: Json): Json;
  fromStored?(object: Json): Json;
}
