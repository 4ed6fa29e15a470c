// The `file` check: parses a file that the user wrote and evaluates its meaning rather than its exact text.
import { builtInResources } from '#kubernetes/apis/resources.ts';
import { errorMessage, tryOr } from '#lib/errors.ts';
import { editDistance } from '#lib/formats/editDistance.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { parseYaml, parseYamlPatch, parseYamlStrictly, splitYamlDocuments } from '#lib/yaml/yaml.ts';
import { type HostState, listDirectory, readFile as readOn } from '#linux/host/index.ts';
import { toCel } from '../cel.ts';
import { validateAnswerPath } from '../homePaths.ts';
import { findLabHost, type LabCluster, listLabHosts, resolveLabHostname } from '../labCluster.ts';
import { ifExistsField, keptField } from './client.ts';
import { type CheckCondition, conditionsField, evaluateConditions, expressionsOf } from './condition.ts';
import { shortenText } from './differences.ts';
import type { CheckKind, CheckSpec, Finding } from './kind.ts';
import { buildUserKustomization } from './kustomization.ts';
import { type CheckTarget, resolveWithVariables, withField } from './target.ts';

export interface FileSpec extends CheckSpec {
  path: string;
  host?: string;
  as?: keyof typeof parsers;
  nameKind?: string;
  with?: Record<string, CheckTarget>;
  conditions: CheckCondition[];
  /** The exact list that the conditions require, so that a part of it earns its share. Only generated tasks set it. */
  entries?: readonly string[];
  kept?: boolean;
  ifExists?: boolean;
}

export const normalizeLines = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim().replace(/\s+/g, ' '))
    .filter((line) => line !== '');

const parseYamlIfValid = (text: string): Json => tryOr(() => parseYaml(text), undefined);

/** Whether a YAML document has two values for one key. One parser keeps the last value, and the other the first. */
export const repeatsKey = (document: string): boolean =>
  tryOr(() => !deepEqual(parseYamlStrictly(document), parseYamlPatch(document)), false);

/** Throws at the first document that is invalid, ambiguous, or not an API object. */
const parseManifests = (text: string): Json[] =>
  splitYamlDocuments(text).flatMap((document) => {
    const object = parseYaml(document);
    if (object === null) return [];
    if (typeof object.kind !== 'string') {
      const line = normalizeLines(document).find((each) => !/^(#|---)/.test(each)) ?? '';
      throw new Error(`the document that starts with "${shortenText(line, 60)}" has no kind`);
    }

    if (repeatsKey(document)) throw new Error(`a ${object.kind} has two values for one key`);
    return [object];
  });

function describeYamlError(text: string, parse: (text: string) => Json): string {
  try {
    parse(text);
    return 'the file has no YAML document';
  } catch (error) {
    return `the file cannot be parsed: ${errorMessage(error).split('\n')[0]}`;
  }
}

const describeWords = (words: readonly string[]): string =>
  `${words.length} words: ${shortenText(words.join(' '), 80)}`;

const isHeader = (line: string): boolean => /^[A-Z][A-Z-]*$/.test(line);

/** kubectl prints a kind with its group, unless that is the core group. */
const isKindPrefix = (text: string): boolean =>
  text.includes('.') ||
  builtInResources.some(({ resource, singular, shortNames }) => [resource, singular, ...shortNames].includes(text));

const parseNames = (text: string): Json =>
  normalizeLines(text)
    .filter((line, i) => i > 0 || !isHeader(line))
    .flatMap((line) => line.split(/[ ,]+/))
    .filter((name) => name !== '')
    .map((name) => name.replace(/^([a-z0-9.]+)\//, (prefix, kind: string) => (isKindPrefix(kind) ? '' : prefix)));

const findCrowdedLine = (text: string): string | undefined => normalizeLines(text).find((line) => /[ ,]./.test(line));

const findLineWithExtras = (text: string, kind: string): string | undefined =>
  normalizeLines(text).find((line) => isHeader(line) || (line.includes('/') && !line.startsWith(`${kind}/`)));

/** The parsers for file contents. Each returns undefined if the contents are not in its format. */
const parsers = {
  text: (text: string): Json => text.trim(),
  /** Lines in order. Extra spaces and empty lines are ignored. */
  lines: (text: string): Json => normalizeLines(text),
  /**
   * Names separated by newlines, spaces or commas. A kind prefix and a header line, as kubectl prints them, are
   * ignored.
   */
  names: parseNames,
  /** Like `names`, but with one name per line. */
  column: (text: string): Json => (findCrowdedLine(text) === undefined ? parseNames(text) : undefined),
  /** One word, such as a number or a quantity. */
  word: (text: string): Json => (/^\S+$/.test(text.trim()) ? text.trim() : undefined),
  yaml: parseYamlIfValid,
  /** A list of API objects, one for each YAML document. */
  manifests: (text: string): Json => tryOr(() => parseManifests(text), undefined),
  /** Like `yaml`. Conditions also see the objects that the kustomization produces, as `built`. */
  kustomization: parseYamlIfValid,
} as const;

/** Whether the path is relative to the working directory. */
export const isInWorkingDirectory = ({ path = '', host }: { path?: string; host?: string }): boolean =>
  host === undefined && !path.startsWith('/');

const describeFile = (path: string, host?: string): string =>
  host ? `file ${path} on ${host}` : path.startsWith('/') ? `file ${path}` : `file ~/${path}`;

const homes = ['/home/candidate', '/root'];

/** Looks for a misplaced version of a missing file: on the wrong host, in another directory, or with a similar name. */
function findMisplacedFile(path: string, world: LabCluster, host = 'base'): Omit<Finding, 'expected'> | undefined {
  const { bastion } = world;
  const own = findLabHost(world, host);
  const isThere = (machine: HostState, one: string): boolean => (readOn(machine, one)?.trim() ?? '') !== '';
  const name = path.split('/').at(-1) as string;
  for (const machine of [...(bastion ? [bastion] : []), ...listLabHosts(world)].filter((one) => one !== own)) {
    const there = (path.startsWith('/') ? [path] : homes.map((home) => `${home}/${path}`)).find((one) =>
      isThere(machine, one),
    );
    if (there !== undefined)
      return { found: `the file is on the wrong host: ${machine.name}:${there}`, slip: 'machine' };
  }

  if (!own) return undefined;
  const place = path.startsWith('/') ? path : `${homes[0]}/${path}`;
  const other = [...homes, '/tmp']
    .map((folder) => `${folder}/${name}`)
    .find((one) => one !== place && isThere(own, one));
  const near = listDirectory(own, place.slice(0, place.lastIndexOf('/')))?.find((one) => isLikelyTypo(one, name));
  if (other) return { found: `the file is in the wrong directory: ${other}`, slip: 'file' };

  return near === undefined ? undefined : { found: `no such file, but there is one named ${near}`, slip: 'file' };
}

/**
 * Whether a name is a likely typo. Related files also differ by one letter (`a.txt`, `b.txt`), so only long names
 * qualify.
 */
const isLikelyTypo = (found: string, wanted: string): boolean =>
  editDistance(found, wanted) <= Math.floor(wanted.replace(/\.[^.]*$/, '').length / 5);

/** The finding for an answer file that is missing (`text` is undefined) or empty. */
export function reportUnwrittenFile(text: string | undefined, path: string, world: LabCluster, host?: string): Finding {
  const expected = describeFile(path, host && resolveLabHostname(world, host));
  if (text !== undefined) return { expected, found: 'the file is empty', slip: 'unwritten' };
  return {
    expected,
    ...(findMisplacedFile(path, world, host) ?? { found: 'the file does not exist', slip: 'unwritten' }),
  };
}

/** A list that is not entirely right stays below the pass mark. */
const maxShare = 0.65;

/** Each wrong entry cancels a right one, so that listing every candidate does not pay. */
function computeShare(written: readonly string[], required: readonly string[]): number {
  const missing = [...required];
  for (const entry of written) if (missing.includes(entry)) missing.splice(missing.indexOf(entry), 1);

  const wrong = written.filter((entry) => !required.includes(entry));
  return Math.min(maxShare, (required.length - missing.length - wrong.length) / required.length);
}

export const file: CheckKind<FileSpec> = {
  kind: 'file',
  description: 'An answer file; conditions see its content as `value`',
  protects: ({ kept }) => kept === true,
  fields: {
    path: {
      type: 'string',
      minLength: 1,
      description: 'The path: ~/NAME for the home or working directory, or absolute',
    },
    host: {
      type: 'string',
      minLength: 1,
      description: 'The host that has the file; defaults to the home or working directory',
    },
    as: { type: 'string', enum: Object.keys(parsers), description: 'How the content is parsed; defaults to text' },
    nameKind: {
      type: 'string',
      description: 'Refuses a header, and any prefix of a name other than this kind, such as pod. It may be empty.',
    },
    with: withField,
    conditions: conditionsField,
    kept: keptField,
    ifExists: ifExistsField,
  },
  required: ['path', 'conditions'],
  expressions: ({ conditions }) => expressionsOf(conditions),
  validate: (spec) =>
    spec.as === 'kustomization' && !isInWorkingDirectory(spec)
      ? ['a kustomization needs a relative path and no host']
      : validateAnswerPath(spec.path),
  variables: ({ as }) => (as === 'kustomization' ? ['value', 'built'] : ['value']),
  anywhere: isInWorkingDirectory,
  run({ path, host, as = 'text', nameKind, conditions, entries, with: others, ifExists }, { world, readFile }) {
    const text = readFile(path, host);
    if (!text?.trim()) return ifExists ? [] : [reportUnwrittenFile(text, path, world, host)];

    const expected = describeFile(path, host && resolveLabHostname(world, host));
    const extra = nameKind === undefined ? undefined : findLineWithExtras(text, nameKind);
    if (extra !== undefined) return [{ expected: `only names in ${expected}`, found: `the line "${extra}"` }];

    const value = parsers[as](text);
    // The check that requires the file also reports its format.
    if (value === undefined && ifExists) return [];
    if (value === undefined && as === 'column')
      return [{ expected: `one name per line in ${expected}`, found: `the line "${findCrowdedLine(text)}"` }];
    if (value === undefined)
      return [
        as === 'word'
          ? { expected: `a single value in ${expected}`, found: describeWords(text.trim().split(/\s+/)) }
          : {
              expected: `valid YAML in ${expected}`,
              found: describeYamlError(text, as === 'manifests' ? parseManifests : parseYaml),
            },
      ];

    const build = as === 'kustomization' ? buildUserKustomization(path, { world, readFile }) : { objects: [] };
    if ('error' in build) return [{ expected: `a kustomization that builds in ${expected}`, found: build.error }];

    const variables = { ...(as === 'kustomization' ? { built: build.objects } : {}), value };
    const findings = evaluateConditions(
      conditions,
      toCel({ ...resolveWithVariables(world, others), ...variables }) as Record<string, unknown>,
    );

    const share = entries ? computeShare(value, entries) : 0;
    return findings.map((finding, i) => (i === 0 && share > 0 ? { ...finding, share } : finding));
  },
};
