// The interface of a `kubectl describe` describer and its read access to the cluster.

import type { TimeZone } from '#lib/go/timeZone.ts';
import type { Release } from '#releases/index.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import type { ObjectOf, ResourceName } from '../types.ts';
import type { DescribeWriter } from './describeWriter.ts';

interface DescribeListQuery {
  /** Omit to list across all namespaces. */
  namespace?: string | undefined;
  labelSelector?: string;
  fieldSelector?: string;
}

/**
 * Reads with the user's permissions. Forbidden and NotFound are thrown as ApiErrors, so that a description can print
 * the server's error.
 */
export interface DescribeReader {
  get<R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R>;
  list<R extends string>(resource: ResourceName<R>, query?: DescribeListQuery): ObjectOf<R>[];
}

export interface DescribeContext {
  readonly reader: DescribeReader;
  /** The release of kubectl. */
  readonly release: Release;
  /** The current time, used to compute ages. */
  readonly now: number;
  readonly showEvents: boolean;
  /** The time zone for timestamps, such as `Europe/Berlin`. Defaults to UTC. */
  readonly zone?: TimeZone | undefined;
}

/** Selects Events by their involvedObject. Without a kind, it matches any kind. */
export interface EventReference {
  name: string;
  namespace?: string | undefined;
  kind?: string | undefined;
  uid?: string | undefined;
}

/** `T` is the object type of `resource`. */
export interface Describer<T = KubeObject> {
  /** The resource name, as in Kind: `pods`, `deployments.apps`. */
  readonly resource: string;
  /** The API version to read, regardless of the version that the user requested. */
  readonly version?: string;
  describe(object: T, out: DescribeWriter, context: DescribeContext): void;
  /**
   * The references to search Events for, or `none` if the description has no Events section. Defaults to the object
   * itself.
   */
  readonly events?: 'none' | ((object: T) => EventReference[]);
  /** If set, a failure to list Events fails the description. Otherwise the failure is treated as no Events. */
  readonly needsEvents?: boolean;
}
