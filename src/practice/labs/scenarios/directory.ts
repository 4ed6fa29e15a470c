// A scenario's directory as the importer sees it, and the parsing of its JSON files.
import { toError, withErrorPrefix } from '#lib/errors.ts';
import { printable } from '#lib/formats/printable.ts';
import { isNestedDeeperThan, type Json } from '#lib/json.ts';
import { maxNestingDepth, nestingLimitMessage } from '#lib/limits.ts';
import type { JsonSchema } from '../checks/kind.ts';
import { validateAgainstSchema } from '../validate.ts';
import { decodeSourceText, decodeUnlessBinary, isStrayPath } from './sourceFiles.ts';

/** A scenario or a course cannot be opened. The message may quote its files, so it is made printable. */
export class ScenarioError extends Error {
  override name = 'ScenarioError';

  constructor(message: string) {
    super(printable(message));
  }
}

export interface DirectoryEntry {
  name: string;
  isDirectory: boolean;
}

/**
 * Paths are relative and use slashes. The methods return undefined if there is no such file or directory, and throw a
 * ScenarioError if it is outside the directory, is a special file, or exceeds a limit.
 */
export interface ScenarioDirectory {
  /** The absolute path. */
  readonly path: string;
  /** The last segment of the path. */
  readonly name: string;
  read(path: string, maxBytes: number): string | undefined;
  list(path: string): readonly DirectoryEntry[] | undefined;
  /** Returns a subdirectory, from which nothing else in this directory can be read. */
  open(path: string): ScenarioDirectory;
}

/** For index.json, structure.json, lab.yaml or a script. */
export const maxTextBytes = 512 * 1024;
/** For an asset or a file in `files/`. Killercoda's own limit is 9 MB. */
export const maxAssetBytes = 10 * 1024 * 1024;

export function readText(directory: ScenarioDirectory, path: string, maxBytes = maxTextBytes): string | undefined {
  const raw = directory.read(path, maxBytes);
  return raw === undefined ? undefined : withErrorPrefix('', () => decodeSourceText(raw, path), ScenarioError);
}

/** Lists the paths of all files in a subdirectory, without those that other programs leave. */
export const listSourceFiles = (directory: ScenarioDirectory, parent = ''): string[] =>
  (directory.list(parent) ?? [])
    .flatMap(({ name, isDirectory }) => {
      const path = parent === '' ? name : `${parent}/${name}`;
      return isStrayPath(path) ? [] : isDirectory ? listSourceFiles(directory, path) : [path];
    })
    .sort();

/** Reads the files of a lab in our own format, by relative path. */
export function readLabFiles(directory: ScenarioDirectory): Record<string, string> {
  const inside = ['also', 'files', 'wrong'].flatMap((name) => listSourceFiles(directory, name));
  return Object.fromEntries(
    ['lab.yaml', 'solution.sh', ...inside].sort().flatMap((path) => {
      const isCopied = path.startsWith('files/');
      const text = isCopied ? directory.read(path, maxAssetBytes) : readText(directory, path);
      return text === undefined ? [] : [[path, isCopied ? decodeUnlessBinary(text) : text]];
    }),
  );
}

/** Resolves `.` and `..`. Throws if the path leaves the scenario's directory. */
export function normalizePath(path: string): string {
  const segments: string[] = [];
  const isAbsolute = /^(?:[/\\]|[A-Za-z]:)/.test(path);
  for (const segment of path.split(/[/\\]/)) {
    if (isAbsolute || (segment === '..' && segments.pop() === undefined))
      throw new ScenarioError(`${path} is outside the directory`);
    if (!['', '.', '..'].includes(segment)) segments.push(segment);
  }
  return segments.join('/');
}

export const toPrintableLine = (text: string): string => printable(text.replace(/\s+/g, ' ').trim().slice(0, 300));

function describeSyntaxError(text: string, { message }: Error): string {
  if (text.trim() === '') return 'the file is empty';
  const position = /(?: in JSON)? at position (\d+).*$/.exec(message);
  if (!position) return message.replace(/ is not valid JSON$/, '').replace(/\s+/g, ' ');
  const before = text.slice(0, Number(position[1]));
  return `${message.slice(0, position.index)} at line ${before.split('\n').length}, column ${before.length - before.lastIndexOf('\n')}`;
}

/** Returns undefined if the file does not exist. A field that is null or an empty string counts as missing. */
export function readJsonFile(directory: ScenarioDirectory, file: string, schema: JsonSchema): Json {
  const text = readText(directory, file);
  if (text === undefined) return undefined;

  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch (error) {
    throw new ScenarioError(`${file} is not valid JSON: ${describeSyntaxError(text, toError(error))}`);
  }

  if (isNestedDeeperThan(parsed, maxNestingDepth)) throw new ScenarioError(`${file} ${nestingLimitMessage}`);
  const value: Json = JSON.parse(text, (_, field) => (field === null || field === '' ? undefined : field));
  const [fault] = validateAgainstSchema(schema, restoreHoles(value));
  if (!fault) return value;

  const field = fault.path.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`)).join('');
  throw new ScenarioError(`${file} is invalid: ${field === '' ? 'the top level' : field.slice(1)}: ${fault.message}`);
}

/** A null that was dropped from a list leaves a hole, which validation would skip. */
const restoreHoles = (value: Json): Json => JSON.parse(JSON.stringify(value ?? null));
