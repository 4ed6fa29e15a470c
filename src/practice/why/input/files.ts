// Reads the files of a kubectl command: those of `-f`, and those that a kustomization lists.

import { resolveKustomizePath } from '#clients/kubectl/kustomize/files.ts';
import { readKustomization } from '#clients/kubectl/kustomize/kustomization.ts';
import { errorMessage } from '#lib/errors.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import type { Json } from '#lib/json.ts';
import { findSimpleCommands } from '#linux/shell/syntaxTree.ts';
import { sentence } from '../steps.ts';
import type { CommandTrace, Location, UserShell, WhyContext } from '../types.ts';
import { type CheckedDocument, checkDocument, type DocumentChecker, parseDocument } from './document.ts';

export interface ManifestDocument extends CheckedDocument {
  /** A word of a command line. */
  file: string;
  lines: readonly string[];
  /** The number of lines before it in the file. kubectl counts lines from the start of each document. */
  offset: number;
  /** Checks an edited version of the document. */
  check: DocumentChecker;
}

/** The documents of a kustomization and of its bases. */
interface KustomizationFiles {
  kustomizations: ManifestDocument[];
  resources: ManifestDocument[];
  patches: ManifestDocument[];
}

const maxManifestLength = 64 * 1024;
const maxKustomizations = 8;
const maxListedFiles = 20;

function splitDocuments(file: string, text: string | undefined, check: DocumentChecker): ManifestDocument[] {
  if (text === undefined || text.length > maxManifestLength) return [];
  const all = text.split(/\r?\n/);
  const starts = [0, ...all.flatMap((line, index) => (line.startsWith('---') ? [index + 1] : []))];
  return starts.map((offset, i) => {
    const lines = all.slice(offset, (starts[i + 1] ?? all.length + 1) - 1);
    return { file, lines, offset, check, ...check(lines) };
  });
}

export const readDocuments = (file: string, text: string | undefined, context: WhyContext): ManifestDocument[] =>
  splitDocuments(file, text, (lines) => checkDocument(lines, context));

export const locateLine = ({ file, offset }: ManifestDocument, index: number | undefined): Location => ({
  part: 'input',
  text:
    index === undefined
      ? sentence('slips.inFile', { file })
      : sentence('slips.atLine', { file, line: offset + index + 1 }),
});

/** Writes each spelling of the flags as `-f FILE` or `-k DIRECTORY`. */
export const normalizeFileFlags = (words: readonly string[]): string[] =>
  words.flatMap((word) => {
    const [, flag, path] = /^(-f|--filename|-k|--kustomize)(?:=(.+))?$/.exec(word) ?? [];
    return flag ? [flag.includes('k') ? '-k' : '-f', path ?? []].flat() : word;
  });

const listFlagValues = (command: string, flag: string): string[] =>
  findSimpleCommands(command).flatMap(({ words }) =>
    normalizeFileFlags(words).filter((word, i, all) => all[i - 1] === flag && word !== '-'),
  );

/** Reads the files that the command passes with `-f`. */
export const readManifests = ({ command, shell }: CommandTrace, context: WhyContext): ManifestDocument[] =>
  listFlagValues(command, '-f').flatMap((file) => readDocuments(file, shell?.readFile(file), context));

function checkKustomization(lines: readonly string[]): CheckedDocument {
  const parsed = parseDocument(lines);
  if (!parsed.value) return parsed;

  try {
    readKustomization(lines.join('\n'), '');
    return { ...parsed, isValid: true };
  } catch (error) {
    return { ...parsed, error: errorMessage(error) };
  }
}

/** `directory` is a word of a command line. */
export function findKustomization(directory: string, shell: UserShell): ManifestDocument | undefined {
  for (const name of ['kustomization.yaml', 'kustomization.yml', 'Kustomization']) {
    const file = resolveKustomizePath(directory, name);
    const text = shell.readFile(file);
    if (text !== undefined)
      return splitDocuments(file, text, checkKustomization).find(({ value, error }) => value || error);
  }
  return undefined;
}

function listBuiltDirectories(command: string): string[] {
  const previewed = findSimpleCommands(command).flatMap(({ words }) => {
    const next = words[words.indexOf('kustomize') + 1] ?? '.';
    return words.includes('kustomize') && !next.startsWith('-') ? next : [];
  });
  return [...listFlagValues(command, '-k'), ...previewed];
}

/** Returns the local files among the entries of a kustomization's lists. */
const listPaths = (directory: string, entries: readonly Json[]): string[] =>
  entries
    .filter((entry) => typeof entry === 'string' && !/\n|:\/\//.test(entry))
    .slice(0, maxListedFiles)
    .map((path) => resolveKustomizePath(directory, quoteWord(path)));

export function readKustomizationFiles({ command, shell }: CommandTrace, context: WhyContext): KustomizationFiles {
  const found: KustomizationFiles = { kustomizations: [], resources: [], patches: [] };
  if (!shell) return found;

  const directories = new Set(listBuiltDirectories(command));
  for (const directory of directories) {
    const kustomization = found.kustomizations.length < maxKustomizations && findKustomization(directory, shell);
    if (!kustomization) continue;

    found.kustomizations.push(kustomization);
    if (!kustomization.isValid) continue;

    const { resources, bases, components, patches, patchesStrategicMerge } = kustomization.value;
    for (const path of listPaths(directory, [resources, bases, components].flat())) {
      const text = shell.readFile(path);
      if (text === undefined) directories.add(path);
      found.resources.push(...readDocuments(path, text, context));
    }

    const patchFiles = [patches?.map((patch: Json) => patch?.path), patchesStrategicMerge].flat();
    for (const path of listPaths(directory, patchFiles))
      found.patches.push(...readDocuments(path, shell.readFile(path), context));
  }
  return found;
}
