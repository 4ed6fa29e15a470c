// Reads ConfigMap and Secret data from --from-literal, --from-file and --from-env-file.

import { isUtf8 } from 'node:buffer';
import { isConfigMapKey, isEnvVarName } from '#kubernetes/apimachinery/names.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall } from '../../call.ts';
import type { KubectlEnvironment } from '../../environment.ts';
import { toSlashes } from '../../kubeconfig/paths.ts';

/** Values are raw bytes, treated as text if they are valid UTF-8. */
export type KeyValueData = Map<string, Uint8Array>;

interface Target {
  /** `ConfigMap` or `Secret`, for error messages. */
  kind: string;
  name: string;
}

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

function add(data: KeyValueData, target: Target, key: string, value: Uint8Array): void {
  const wrong = isConfigMapKey(key);
  if (wrong.length > 0 && target.kind === 'Secret')
    throw new CommandError(`${goQuote(key)} is not valid key name for a Secret ${wrong.join(';')}`);
  if (wrong.length > 0)
    throw new CommandError(`${goQuote(key)} is not a valid key name for a ${target.kind}: ${wrong.join(',')}`);
  if (data.has(key) && target.kind === 'Secret')
    throw new CommandError(`cannot add key ${key}, another key by that name already exists`);
  if (data.has(key))
    throw new CommandError(
      `cannot add key ${goQuote(key)}, another key by that name already exists in Data for ${target.kind} ${goQuote(target.name)}`,
    );
  data.set(key, value);
}

function addLiterals(call: KubectlCall, data: KeyValueData, target: Target): void {
  for (const literal of call.flags.list('from-literal')) {
    const at = literal.indexOf('=');
    if (at <= 0) throw new CommandError(`invalid literal source ${literal}, expected key=value`);
    add(data, target, literal.slice(0, at), bytesOf(literal.slice(at + 1)));
  }
}

function readBytes(call: KubectlCall, path: string): Uint8Array {
  const { files } = call.environment;
  return files.readBytes ? files.readBytes(path) : bytesOf(files.readFile(path));
}

/** Returns the key and path of a --from-file source. */
function parseFileSource(environment: KubectlEnvironment, typed: string): [string, string] {
  const source = toSlashes(environment, typed);
  const parts = source.split('=');
  if (parts.length === 1) return [source.slice(source.lastIndexOf('/') + 1), source];
  if (parts.length > 2) throw new CommandError("key names or file paths cannot contain '='");

  const [key = '', path = ''] = parts;
  if (key === '') throw new CommandError(`key name for file path ${path} missing`);
  if (path === '') throw new CommandError(`file path for key name ${key} missing`);

  return [key, path];
}

/** Extracts the reason from the end of a Go file error. */
const reasonOf = (error: unknown): string =>
  error instanceof Error ? error.message.replace(/^\w+ .*: (?=[^:]+$)/, '') : String(error);

function isDirectory(call: KubectlCall, path: string): boolean {
  try {
    return call.environment.files.stat(path).directory;
  } catch (error) {
    throw new CommandError(`error reading ${path}: ${reasonOf(error)}`);
  }
}

/**
 * Adds the --from-file sources. `key` is the default for sources without a key; if it is empty, the file name is used.
 */
export function addFileSources(call: KubectlCall, data: KeyValueData, target: Target, key = ''): void {
  const { files } = call.environment;
  for (const given of call.flags.list('from-file')) {
    const source = key === '' || given.includes('=') ? given : `${key}=${given}`;
    const [name, path] = parseFileSource(call.environment, source);
    if (!isDirectory(call, path)) {
      add(data, target, name, readBytes(call, path));
      continue;
    }
    if (source.includes('=')) throw new CommandError('cannot give a key name for a directory path');
    for (const each of files.readDir(path))
      if (!files.stat(`${path}/${each}`).directory) add(data, target, each, readBytes(call, `${path}/${each}`));
  }
}

/** Yields the lines of an env file, decoding each one lazily. */
function* envLines(call: KubectlCall, path: string): Generator<string> {
  const lines = Buffer.from(readBytes(call, path)).toString('latin1').split('\n');
  for (const [i, line] of lines.entries()) {
    const bytes = Buffer.from(line.replace(/\r$/, ''), 'latin1');
    if (!isUtf8(bytes))
      throw new CommandError(`env file ${path} contains invalid utf8 bytes at line ${i + 1}: [${bytes.join(' ')}]`);
    const text = bytes.toString();
    yield i === 0 ? text.replace(/^\ufeff/, '') : text;
  }
}

function addEnvFile(call: KubectlCall, data: KeyValueData, target: Target, path: string): void {
  const { env } = call.environment;
  if (isDirectory(call, path)) throw new CommandError('env config file cannot be a directory');
  for (const line of envLines(call, path)) {
    const text = line.trimStart();
    if (text === '' || text.startsWith('#')) continue;
    const at = text.indexOf('=');
    const key = at < 0 ? text : text.slice(0, at);
    const wrong = isEnvVarName(key);
    if (wrong.length > 0) throw new CommandError(`${goQuote(key)} is not a valid key name: ${wrong.join(';')}`);
    // A name without `=` takes its value from the environment.
    add(data, target, key, bytesOf(at < 0 ? (env[key] ?? '') : text.slice(at + 1)));
  }
}

/** Collects the data from the flags of `create configmap` and `create secret generic`, sorted by key. */
export function collectKeyValueData(call: KubectlCall, target: Target): KeyValueData {
  const { flags } = call;
  const envFiles = flags.list('from-env-file');
  if (envFiles.length > 0 && (flags.list('from-file').length > 0 || flags.list('from-literal').length > 0))
    throw new CommandError('from-env-file cannot be combined with from-file or from-literal');

  const data: KeyValueData = new Map();
  addLiterals(call, data, target);
  addFileSources(call, data, target);
  for (const path of envFiles) addEnvFile(call, data, target, path);
  return new Map([...data].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Puts UTF-8 values in `data` and all others in `binaryData`. */
export function configMapData(
  pairs: Iterable<readonly [string, Uint8Array]>,
  encode: (bytes: Uint8Array) => string,
): Json {
  const data: Record<string, string> = {};
  const binaryData: Record<string, string> = {};
  for (const [key, bytes] of pairs) {
    if (isUtf8(bytes)) data[key] = Buffer.from(bytes).toString();
    else binaryData[key] = encode(bytes);
  }
  return {
    ...(Object.keys(data).length > 0 ? { data } : {}),
    ...(Object.keys(binaryData).length > 0 ? { binaryData } : {}),
  };
}
