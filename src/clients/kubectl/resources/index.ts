// The resource builder: resolves files, types, names and selectors to objects. Mirrors cli-runtime's resource.Builder.

import { formatGroupResource, formatGroupVersion } from '#kubernetes/apis/resources.ts';
import { collectError } from '#lib/errors.ts';
import { decodeText } from '#lib/formats/encoding.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Program } from '#lib/sim/index.ts';
import { textBefore } from '#lib/strings.ts';
import type { KubectlCall } from '../call.ts';
import type { RestMapping } from '../discovery/mapping.ts';
import { dnsLookupError } from '../dnsLookup.ts';
import { aggregateErrors, CommandError, Unreachable } from '../errors.ts';
import { buildKustomization } from '../kustomize/index.ts';
import { readManifestInput } from '../textFiles.ts';
import { parseResourceArguments, parseResourceNames, type ResourceArguments } from './arguments.ts';
import { expandPattern, listManifestFiles, noManifestsError } from './files.ts';
import type { ResourceBuilderContext } from './infos.ts';
import { type ResourceVisitPlan, VisitorResult } from './result.ts';
import { fileSource, lazyTextSource, nameSource, type ResourceSource, selectorSource, textSource } from './sources.ts';
import type { FilenameOptions, ResourceBuilderOptions, ResourceResult } from './types.ts';

export { assertNotList, normalizeObjectResponse } from './lists.ts';
export type {
  FilenameOptions,
  ResourceBuilderOptions,
  ResourceInfo,
  ResourceResult,
} from './types.ts';

export const localResourceErrorMessage = `you must specify resources by --filename when --local is set.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'`;

const missingResource = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`;

/** Reads a command's -f, -k and -R flags as builder options. */
export function fileOptionsOf({ flags }: Pick<KubectlCall, 'flags'>): FilenameOptions {
  const kustomize = flags.has('kustomize') ? flags.string('kustomize') : '';
  return {
    filenames: flags.list('filename'),
    recursive: flags.has('recursive') && flags.bool('recursive'),
    ...(kustomize ? { kustomize } : {}),
  };
}

export const hasFiles = (files: FilenameOptions | undefined): files is FilenameOptions =>
  files !== undefined && (files.filenames.length > 0 || !!files.kustomize);

/** For commands that accept only files. Mirrors cmdutil.RequireFilenameOrKustomize. */
export function requireFiles(files: FilenameOptions): void {
  if (!hasFiles(files)) throw new CommandError('must specify one of -f and -k');
}

/** A `Program` because `-f -` reads stdin. Argument errors are thrown here; all others when the result is visited. */
export function* buildResources(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
): Program<ResourceResult> {
  const errors: Error[] = [];
  const sources = hasFiles(options.files)
    ? yield* fileSources(context, options, options.files, errors)
    : { sources: [], single: false };
  errors.push(...selectorErrors(options));
  const failed = aggregateErrors(errors);
  if (failed) throw failed;
  const parsedArgs = readNames(context, options);
  return new VisitorResult(context, options, planVisit(context, options, parsedArgs, sources));
}

function readNames(context: ResourceBuilderContext, options: ResourceBuilderOptions): ResourceArguments {
  if (options.resourceNames) return { types: [], names: [], pairs: parseResourceNames(options.resourceNames) };
  return parseResourceArguments(options.args ?? [], () => context.factory.mapper());
}

function selectorErrors(options: ResourceBuilderOptions): Error[] {
  return options.selectAll && (options.labelSelector || options.fieldSelector)
    ? [new CommandError("setting 'all' parameter but found a non empty selector. ")]
    : [];
}

interface FileSources {
  sources: ResourceSource[];
  single: boolean;
}

function* fileSources(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  files: FilenameOptions,
  errors: Error[],
): Program<FileSources> {
  const sources: ResourceSource[] = [];
  let stream = false;
  if (files.kustomize && files.filenames.length > 0)
    errors.push(new CommandError('only one of -f or -k can be specified'));
  if (files.kustomize && files.recursive) errors.push(new CommandError("the -k flag can't be used with -f or -R"));
  if (errors.length > 0) return { sources, single: false };

  for (const name of files.filenames) {
    if (name === '-') {
      if (stream) errors.push(new CommandError('standard input cannot be used for multiple arguments'));
      else sources.push(textSource(context, options, decodeText(yield* readManifestInput()), 'STDIN'));
      stream = true;
    } else if (/^https?:\/\//.test(name)) sources.push(urlSource(context, options, name));
    else collectError(errors, () => sources.push(...pathSources(context, options, name, files.recursive ?? false)));
  }

  if (files.kustomize) sources.push(kustomizeSource(context, options, files.kustomize));
  return { sources, single: !stream && sources.length === 1 };
}

function pathSources(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  name: string,
  recursive: boolean,
): ResourceSource[] {
  const paths = expandPattern(context.environment, name);
  const found = paths.flatMap((path) => listManifestFiles(context.environment, path, recursive));
  if (found.length === 0) throw noManifestsError(paths);
  return found.map((path) => fileSource(context, options, path));
}

function urlSource(context: ResourceBuilderContext, options: ResourceBuilderOptions, url: string): ResourceSource {
  return function* () {
    const response = context.environment.fetch?.(url);
    const host = textBefore(url.replace(/^https?:\/\//, ''), '/');
    if (!response) yield { error: new Unreachable(host, dnsLookupError(context.environment, host)) };
    else if (response.error)
      yield { error: new Unreachable(host, response.error.endsWith('refused') ? undefined : response.error) };
    else if (response.code !== 200)
      yield {
        error: new CommandError(
          `unable to read URL ${goQuote(url)}, server reported ${response.code}${response.code === 404 ? ' Not Found' : ''}, status code=${response.code}`,
        ),
      };
    else yield* textSource(context, options, response.text, url)();
  };
}

const kustomizeSource = (
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  directory: string,
): ResourceSource =>
  lazyTextSource(context, options, () => buildKustomization(context.environment, directory), directory);

/** Chooses between files, selectors and names, and rejects invalid combinations. Mirrors Builder.visitorResult. */
function planVisit(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  parsedArgs: ResourceArguments,
  files: FileSources,
): ResourceVisitPlan {
  const selecting =
    options.selectAll ||
    !!options.labelSelector ||
    !!options.fieldSelector ||
    (options.allowEmptySelector && parsedArgs.types.length > 0 && parsedArgs.names.length === 0);
  if (files.sources.length > 0) return planFiles(context, options, parsedArgs, files);
  if (options.local && parsedArgs.types.length + parsedArgs.pairs.length > 0)
    throw new CommandError(localResourceErrorMessage);
  if (selecting) return planSelector(context, options, parsedArgs);
  if (parsedArgs.pairs.length > 0) return planPairs(context, options, parsedArgs);
  if (parsedArgs.names.length > 0) return planNames(context, options, parsedArgs);
  if (parsedArgs.types.length > 0) {
    for (const type of parsedArgs.types) context.factory.mapper().forArgument(type);
    throw new CommandError('resource(s) were provided, but no name was specified');
  }

  throw new CommandError(missingResource);
}

function namespaceScope(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
): Pick<ResourceVisitPlan, 'namespace' | 'enforceNamespace'> {
  if (options.local) return { namespace: '', enforceNamespace: false };
  const { namespace, explicit } = context.factory.namespace();
  return {
    namespace: options.allNamespaces ? '' : (options.namespace ?? namespace),
    enforceNamespace: options.enforceNamespace ?? (explicit && !options.allNamespaces),
  };
}

function planFiles(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  parsedArgs: ResourceArguments,
  files: FileSources,
): ResourceVisitPlan {
  if (parsedArgs.types.length > 0)
    throw new CommandError(
      'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
    );
  if (parsedArgs.pairs.length > 0)
    throw new CommandError('resource/name arguments cannot be provided when a path is specified');
  return {
    ...namespaceScope(context, options),
    sources: files.sources,
    fromFiles: true,
    singleItemImplied: files.single,
  };
}

function typeMappings(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  types: readonly string[],
): RestMapping[] {
  if (types.length > 1 && options.singleResourceType)
    throw new CommandError('you may only specify a single resource type');
  const found = types.map((type) => context.factory.mapper().forArgument(type));
  // Removes duplicates: a kind may be given by both its short name and its plural.
  return [...new Map(found.map((mapping) => [`${formatGroupVersion(mapping)}/${mapping.kind}`, mapping])).values()];
}

function planSelector(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  parsedArgs: ResourceArguments,
): ResourceVisitPlan {
  if (parsedArgs.names.length > 0) throw new CommandError('name cannot be provided when a selector is specified');
  if (parsedArgs.pairs.length > 0)
    throw new CommandError('selectors and the all flag cannot be used when passing resource/name arguments');
  if (parsedArgs.types.length === 0)
    throw new CommandError('at least one resource must be specified to use a selector');
  if (options.subresource) throw new CommandError('subresource cannot be used when bulk resources are specified');

  const mappings = typeMappings(context, options, parsedArgs.types);
  const common = namespaceScope(context, options);
  const sources = mappings.map((mapping) => selectorSource(context, options, mapping, common.namespace));
  return {
    ...common,
    enforceNamespace: false,
    sources,
    fromFiles: false,
    singleItemImplied: false,
  };
}

function checkNamed(mappings: readonly RestMapping[], namespace: string, isForAll = false): void {
  if (namespace !== '' || !mappings.some((mapping) => mapping.namespaced)) return;
  throw new CommandError(
    isForAll
      ? 'a resource cannot be retrieved by name across all namespaces'
      : 'namespace may not be empty when retrieving a resource by name',
  );
}

function planPairs(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  parsedArgs: ResourceArguments,
): ResourceVisitPlan {
  const common = namespaceScope(context, options);
  const mappings = parsedArgs.pairs.map((pair) => context.factory.mapper().forArgument(pair.resource));
  const resources = new Set(mappings.map(formatGroupResource));
  if (resources.size > 1 && options.singleResourceType)
    throw new CommandError('you may only specify a single resource type');
  checkNamed(mappings, common.namespace, options.allNamespaces);
  const sources = parsedArgs.pairs.map((pair, i) =>
    nameSource(mappings[i] as RestMapping, common.namespace, pair.name),
  );
  return {
    ...common,
    enforceNamespace: false,
    sources,
    fromFiles: false,
    singleItemImplied: parsedArgs.pairs.length === 1,
  };
}

function planNames(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  parsedArgs: ResourceArguments,
): ResourceVisitPlan {
  const mappings = typeMappings(context, options, parsedArgs.types);
  if (mappings.length > 1) throw new CommandError('you must specify only one resource');
  const common = namespaceScope(context, options);
  checkNamed(mappings, common.namespace, options.allNamespaces);
  const sources = parsedArgs.names.map((name) => nameSource(mappings[0] as RestMapping, common.namespace, name));
  return {
    ...common,
    enforceNamespace: false,
    sources,
    fromFiles: false,
    singleItemImplied: parsedArgs.names.length === 1,
  };
}
