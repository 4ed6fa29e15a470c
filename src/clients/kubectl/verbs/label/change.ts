// Shared by label and annotate: turns `TYPE NAME KEY=VALUE...` into a patch of one metadata map and prints the result
// for each object.

import { createMergePatch } from '#kubernetes/apimachinery/jsonMerge.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import type { KubectlCall, Program } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { aggregateErrors, CommandError } from '../../errors.ts';
import { buildResourcePath } from '../../factory.ts';
import { type DryRunStrategy, getDryRunStrategy, operationPrinter } from '../../printers/index.ts';
import {
  assertNotList,
  buildResources,
  type FilenameOptions,
  fileOptionsOf,
  hasFiles,
  type ResourceInfo,
  type ResourceResult,
} from '../../resources/index.ts';
import { withChangeCause } from '../changeCause.ts';

/** The differences between `label` and `annotate`. */
export interface MetadataMapCommand {
  /** The example file name used in error messages. */
  exampleFile: string;
  /** `label`, `annotation` */
  word: string;
  field: 'labels' | 'annotations';
  parse(pairs: readonly string[]): MetadataMapChanges;
  /** Returns errors for existing keys that cannot be changed without --overwrite. */
  overwritten(current: Readonly<Record<string, string>>, changes: MetadataMapChanges): Error[];
  /** The operation to print: `labeled`, `unlabeled`, and so on. */
  outcome(before: Json, after: Json, overwrite: boolean): string;
  /** Whether to report keys to be removed that do not exist. */
  reportsMissing: boolean;
}

export interface MetadataMapChanges {
  set: Readonly<Record<string, string>>;
  remove: readonly string[];
}

interface MetadataMapOptions {
  resources: readonly string[];
  changes: MetadataMapChanges;
  files: FilenameOptions;
  dryRun: DryRunStrategy;
  local: boolean;
  list: boolean;
  overwrite: boolean;
  resourceVersion: string;
}

/** Splits the arguments into resources, which must come first, and key-value changes. */
export function splitArguments(args: readonly string[], word: string): { resources: string[]; pairs: string[] } {
  const resources: string[] = [];
  const pairs: string[] = [];
  for (const arg of args) {
    const isPair = arg.indexOf('=') > 0 || (arg.endsWith('-') && arg !== '-');
    if (isPair) pairs.push(arg);
    else if (pairs.length > 0) throw new CommandError(`all resources must be specified before ${word} changes: ${arg}`);
    else resources.push(arg);
  }
  return { resources, pairs };
}

function checkResources(options: MetadataMapOptions, file: string): void {
  const noFiles = !hasFiles(options.files);
  if (options.local) {
    if (options.dryRun === 'server')
      throw new CommandError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
    if (options.resources.length > 0)
      throw new CommandError(
        `can only use local files by -f ${file}.yaml or --filename=${file}.json when --local=true is set`,
      );
    if (noFiles)
      throw new CommandError(`one or more files must be specified as -f ${file}.yaml or --filename=${file}.json`);
  } else if (options.resources.length === 0 && noFiles)
    throw new CommandError('one or more resources must be specified as <resource> <name> or <resource>/<name>');
}

function check(call: KubectlCall, verb: MetadataMapCommand, options: MetadataMapOptions): void {
  const { flags } = call;
  if (flags.bool('all') && flags.string('selector'))
    throw new CommandError('cannot set --all and --selector at the same time');
  if (flags.bool('all') && flags.string('field-selector'))
    throw new CommandError('cannot set --all and --field-selector at the same time');

  const { set, remove } = options.changes;
  const hasChanges = Object.keys(set).length + remove.length > 0;
  if (hasChanges && options.list && clientReleaseOf(call.environment).features.labelListRejectsChanges)
    throw new CommandError(`cannot modify ${verb.field} when --list is specified`);

  checkResources(options, verb.exampleFile);
  if (!hasChanges && !options.list) throw new CommandError(`at least one ${verb.word} update is required`);
}

function optionsOf(call: KubectlCall, verb: MetadataMapCommand): MetadataMapOptions {
  const { flags } = call;
  const dryRun = getDryRunStrategy(call);
  const { resources, pairs } = splitArguments(call.args, verb.word);
  const changes = verb.parse(pairs);
  if (flags.bool('list') && flags.string('output'))
    throw new CommandError('--list and --output may not be specified together');

  const options: MetadataMapOptions = {
    resources,
    changes,
    files: fileOptionsOf(call),
    dryRun,
    local: flags.bool('local'),
    list: flags.bool('list'),
    overwrite: flags.bool('overwrite'),
    resourceVersion: flags.string('resource-version'),
  };
  check(call, verb, options);
  return options;
}

/** Returns a copy of the object with the changes applied to its map. */
function applyChanges(object: Json, verb: MetadataMapCommand, options: MetadataMapOptions): Json {
  const current = object.metadata?.[verb.field] ?? {};
  const refused = options.overwrite ? undefined : aggregateErrors(verb.overwritten(current, options.changes));
  if (refused) throw refused;

  const after = deepCopy(object);
  after.metadata ??= {};

  const map: Record<string, string> = { ...current, ...options.changes.set };
  for (const key of options.changes.remove) delete map[key];
  after.metadata[verb.field] = map;
  if (options.resourceVersion) after.metadata.resourceVersion = options.resourceVersion;
  return after;
}

/** Removes the resourceVersion so that the computed patch always includes the one from --resource-version. */
function withoutVersion(object: Json): Json {
  const copy = deepCopy(object);
  delete copy.metadata?.resourceVersion;
  return copy;
}

function send(call: KubectlCall, info: ResourceInfo, before: Json, after: Json, dryRun: DryRunStrategy): Json {
  const query: Record<string, string> = { fieldManager: call.flags.string('field-manager') };
  if (dryRun === 'server') query.dryRun = 'All';
  const path = buildResourcePath(info.mapping, info.namespace || undefined, info.name);
  return call.factory.request('PATCH', path, {
    query,
    body: createMergePatch(before, after),
    headers: { contentType: 'application/merge-patch+json' },
  });
}

function printMap(call: KubectlCall, verb: MetadataMapCommand, object: Json, one: boolean): void {
  if (!one) {
    const group = object.apiVersion?.includes('/') ? object.apiVersion.split('/')[0] : '';
    const kind = object.kind;
    call.print(`Listing ${verb.field} for ${kind}.${group}/${object.metadata?.name}:`);
  }
  for (const [key, value] of Object.entries(object.metadata?.[verb.field] ?? {}))
    call.environment.stdout(`${one ? '' : ' '}${key}=${value}\n`);
}

function changeOne(
  call: KubectlCall,
  verb: MetadataMapCommand,
  options: MetadataMapOptions,
  info: ResourceInfo,
  one: boolean,
): void {
  assertNotList(info.object);
  const before = options.resourceVersion ? withoutVersion(info.object) : info.object;
  const isClientOnly = options.dryRun === 'client' || options.local || options.list;
  if (!isClientOnly && verb.reportsMissing) {
    const current = before.metadata?.[verb.field] ?? {};
    const stream = clientReleaseOf(call.environment).features.labelListRejectsChanges ? 'printError' : 'print';
    for (const key of options.changes.remove)
      if (!Object.hasOwn(current, key)) call[stream](`${verb.word} ${goQuote(key)} not found.`);
  }

  const after = applyChanges(withChangeCause(call, before), verb, options);
  const outcome = verb.outcome(before, after, options.overwrite);
  const updated = isClientOnly ? after : send(call, info, before, after, options.dryRun);
  if (options.list) printMap(call, verb, updated, one);
  else operationPrinter(call, outcome).print(updated, (text) => call.environment.stdout(text));
}

function* build(call: KubectlCall, options: MetadataMapOptions): Program<ResourceResult> {
  const { flags } = call;
  const common = { continueOnError: true, flatten: true, files: options.files };
  if (options.local) return yield* buildResources(call, { ...common, local: true });
  return yield* buildResources(call, {
    ...common,
    args: options.resources,
    allowEmptySelector: flags.bool('all'),
    allNamespaces: flags.bool('all-namespaces'),
    labelSelector: flags.string('selector'),
    fieldSelector: flags.string('field-selector'),
    latest: true,
  });
}

export function* updateMetadataMap(call: KubectlCall, verb: MetadataMapCommand): Program<number> {
  const options = optionsOf(call, verb);
  const result = yield* build(call, options);
  if (!result.singleItemImplied && options.resourceVersion)
    throw new CommandError('--resource-version may only be used with a single resource');
  yield* result.visit((info) => changeOne(call, verb, options, info, result.singleItemImplied));
  return 0;
}
