// configMapGenerator and secretGenerator: build objects from literals, files and env files.

import { withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { textAfterLast } from '#lib/strings.ts';
import { hasLength } from '#lib/tuples.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';
import { configMapData } from '../verbs/create/sources.ts';
import type { GeneratorArgs, GeneratorOptions } from './fields.ts';
import { loadBytes, loadFile, resolveKustomizePath } from './files.ts';
import { type KustomizeResource, newResource } from './resource.ts';

type Pair = [key: string, value: Uint8Array];

export interface GeneratedResource {
  resource: KustomizeResource;
  behavior: string;
}

interface GeneratorDirectory {
  environment: KubectlEnvironment;
  path: string;
}

/** Strips the quotes from a literal, which may be quoted as in a shell. */
function stripQuotes(value: string): string {
  const first = value[0];
  const last = value.at(-1);
  return value.length >= 2 && first === last && (first === '"' || first === "'") ? value.slice(1, -1) : value;
}

function literalPair(source: string): Pair {
  const at = source.indexOf('=');
  if (at <= 0) throw new CommandError(`invalid literal source ${source}, expected key=value`);
  return [source.slice(0, at), Buffer.from(stripQuotes(source.slice(at + 1)))];
}

function filePair({ environment, path }: GeneratorDirectory, source: string): Pair {
  const parts = source.split('=');
  if (parts.length > 2) throw new CommandError(`source ${goQuote(source)} key name or file path contains '='`);
  const [key, file] = hasLength(parts, 2) ? parts : [textAfterLast(source, '/'), source];
  if (key === '') throw new CommandError(`missing key name for file path "${file}" in source "${source}"`);
  if (file === '') throw new CommandError(`missing file path for key name "${key}" in source "${source}"`);
  return [key, loadBytes(environment, path, file)];
}

function envPairs({ environment, path }: GeneratorDirectory, source: string): Pair[] {
  const pairs: Pair[] = [];
  for (const raw of loadFile(environment, path, source)
    .replace(/^\ufeff/, '')
    .split('\n')) {
    const line = raw.replace(/\r$/, '').trimStart();
    if (line === '' || line.startsWith('#')) continue;
    const at = line.indexOf('=');
    const key = at < 0 ? line : line.slice(0, at);
    const bad = /[^-._a-zA-Z0-9]/.test(key);
    if (bad)
      throw new CommandError(
        `"${key}" is not a valid key name: a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')`,
      );
    const value = at < 0 ? (environment.env[key] ?? '') : line.slice(at + 1);
    pairs.push([key, Buffer.from(value)]);
  }
  return pairs;
}

function readSources<T>(subject: string, sources: readonly string[], read: (source: string) => T): T[] {
  return sources.map((source) =>
    withErrorPrefix(`loading KV pairs: ${subject}: [${sources.join(' ')}]: `, () => read(source), CommandError),
  );
}

function pairsOf(directory: GeneratorDirectory, args: GeneratorArgs, kind: string): Map<string, Uint8Array> {
  const envs: string[] = [...(args.envs ?? []), ...(args.env ? [args.env] : [])];
  const literals: string[] = args.literals ?? [];
  const pairs = [
    ...readSources('env source files', envs, (source) => envPairs(directory, source)).flat(),
    ...literals.map((source) =>
      withErrorPrefix(
        `loading KV pairs: literal sources [${literals.join(' ')}]: `,
        () => literalPair(source),
        CommandError,
      ),
    ),
    ...readSources('file sources', args.files ?? [], (source) => filePair(directory, source)),
  ];
  const data = new Map<string, Uint8Array>();
  for (const [key, value] of pairs) {
    if (data.has(key)) throw new CommandError(`${kind} ${args.name} illegally repeats the key \`${key}\``);
    data.set(key, value);
  }
  return data;
}

const lineLength = 70;

/** Encodes as base64 in newline-terminated lines of 70 characters. Shorter output has no newline. */
function base64(bytes: Uint8Array): string {
  const text = Buffer.from(bytes).toString('base64');
  return text.length < lineLength ? text : text.replace(/.{1,70}/g, '$&\n');
}

const secretData = (pairs: ReadonlyMap<string, Uint8Array>): Json =>
  pairs.size > 0 ? { data: Object.fromEntries([...pairs].map(([key, bytes]) => [key, base64(bytes)])) } : {};

interface MergedOptions {
  labels: Record<string, string>;
  annotations: Record<string, string>;
  immutable: boolean;
  hash: boolean;
}

/** Merges the global `generatorOptions` with the options of one generator. */
function mergeOptions(all: GeneratorOptions = {}, own: GeneratorOptions = {}): MergedOptions {
  return {
    labels: { ...all.labels, ...own.labels },
    annotations: { ...all.annotations, ...own.annotations },
    immutable: Boolean(all.immutable || own.immutable),
    hash: !(all.disableNameSuffixHash || own.disableNameSuffixHash),
  };
}

export function generateResource(
  environment: KubectlEnvironment,
  path: string,
  kind: 'ConfigMap' | 'Secret',
  args: GeneratorArgs & { type?: string },
  common?: GeneratorOptions,
): GeneratedResource {
  const directory: GeneratorDirectory = { environment, path: resolveKustomizePath('/', path) };
  const lower = kind.toLowerCase();
  if (!args.name) throw new CommandError(`a ${lower} must have a name`);

  const { labels, annotations, immutable, hash } = mergeOptions(common, args.options);
  const pairs = pairsOf(directory, args, lower);
  const metadata: Json = { name: args.name, ...(args.namespace ? { namespace: args.namespace } : {}) };
  if (Object.keys(labels).length > 0) metadata.labels = labels;
  if (Object.keys(annotations).length > 0) metadata.annotations = annotations;

  const content =
    kind === 'ConfigMap' ? configMapData(pairs, base64) : { ...secretData(pairs), type: args.type || 'Opaque' };
  const resource = newResource({
    apiVersion: 'v1',
    kind,
    metadata,
    ...content,
    ...(immutable ? { immutable: true } : {}),
  });
  return { resource: { ...resource, needsHash: hash }, behavior: args.behavior ?? '' };
}
