// The option and result types of the resource builder.
import type { Json } from '#lib/json.ts';
import type { Program } from '#lib/sim/index.ts';
import type { RestMapping } from '../discovery/mapping.ts';

/** The values of -f, -k and -R. */
export interface FilenameOptions {
  filenames: readonly string[];
  kustomize?: string;
  recursive?: boolean;
}

export interface ResourceBuilderOptions {
  files?: FilenameOptions;
  /** The command-line arguments: `type name...`, `type/name ...` or `type1,type2`. */
  args?: readonly string[];
  /** Alternative to `args`: one type and names supplied by the command. Upstream: ResourceNames. */
  resourceNames?: { resource: string; names: readonly string[] };
  /** A bare `TYPE` selects all objects of that type, as in `get pods`. Upstream: ResourceTypeOrNameArgs(true, ...). */
  allowEmptySelector?: boolean;
  labelSelector?: string;
  fieldSelector?: string;
  /** --all. `get pods` uses `allowEmptySelector` instead. */
  selectAll?: boolean;
  allNamespaces?: boolean;
  /** Defaults to `factory.namespace()`. */
  namespace?: string;
  /** Rejects objects from files that specify a different namespace. Defaults to true if --namespace was given. */
  enforceNamespace?: boolean;
  /** Sets the namespace on objects that have none. Defaults to true. */
  defaultNamespace?: boolean;
  /** Fetches the server's current version of objects read from files. Upstream: Latest. */
  latest?: boolean;
  /** Visits list items individually. Upstream: Flatten. */
  flatten?: boolean;
  continueOnError?: boolean;
  /** Reads only files and never contacts the server; `mapping` is guessed from the kind. Upstream: Local. */
  local?: boolean;
  /** Rejects more than one resource type. Upstream: SingleResourceType. */
  singleResourceType?: boolean;
  /** Fetches the named objects. Defaults to true. */
  requireObject?: boolean;
  /**
   * Rejects documents without apiVersion and kind with the --validate error. Defaults to the command's --validate flag.
   */
  validate?: boolean;
  /** The representation to request from the server for lists and objects. */
  accept?: 'json' | 'table' | 'partial';
  /** Includes full objects in Table rows, for sorting. */
  wholeObjects?: boolean;
  subresource?: string;
  /** The page size for list requests; 0 disables paging. */
  chunkSize?: number;
}

export interface ResourceInfo {
  mapping: RestMapping;
  /** '' for cluster-scoped objects. */
  namespace: string;
  /** '' for a list that was fetched as a whole. */
  name: string;
  /**
   * An object from a file or the server, a List, or a Table. Undefined if it has not been fetched (`requireObject` is
   * false).
   */
  object: Json;
  /** The file, URL or STDIN, for messages; '' for objects named by arguments. */
  source: string;
}

/** The objects that were retrieved, and the error for the rest. */
export interface GatheredResources {
  infos: ResourceInfo[];
  error: Error | undefined;
}

export interface ResourceResult {
  /** A single name was requested, so `-o` prints an object instead of a List. */
  readonly singleItemImplied: boolean;
  /** Returns all objects. Throws the first error, or with `continueOnError` an AggregateError at the end. */
  infos(): ResourceInfo[];
  /**
   * Like `infos`, but returns the error instead of throwing, for commands that print partial results before the errors.
   */
  gather(): GatheredResources;
  /**
   * Fetches and visits the objects one at a time. An error from `each` stops the visit, or with `continueOnError` is
   * deferred to the end.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: a visitor may be a program or a plain function
  visit(each: (info: ResourceInfo) => Program<unknown> | void): Program<void>;
}
