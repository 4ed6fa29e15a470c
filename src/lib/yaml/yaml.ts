// The entry point for YAML and JSON text: parsing as go-yaml does, splitting files into documents, and printing.
import type { Json } from '../json.ts';
import { YamlParser } from './yamlReader.ts';
import { resolveStrictly } from './yamlScalars.ts';

export { toCompactJson, toJson } from '../go/json.ts';
export { toYaml } from './yamlPrint.ts';

/**
 * Parses the first document, or returns null if there is none. Throws with go-yaml's message, such as `yaml: line 3:
 * ...`.
 */
export const parseYaml = (text: string): Json => new YamlParser(text).document();

/** Like `parseYaml`, but follows the newer go-yaml, in which `yes` and `on` are strings. */
export const parseYamlStrictly = (text: string): Json => new YamlParser(text, resolveStrictly).document();

/** Like `parseYamlStrictly`, but as kustomize looks up the fields of a patch: a repeated key has its first value. */
export const parseYamlPatch = (text: string): Json => new YamlParser(text, resolveStrictly, true).document();

/** An invalid document separator. Files are split before parsing, and only a comment may follow `---` on its line. */
export class SeparatorError extends Error {
  constructor(
    readonly line: string,
    readonly rest: string,
  ) {
    super(`invalid Yaml document separator: ${rest}`);
  }
}

/**
 * Yields the non-empty documents of a file, and throws on reaching an invalid separator. As in kubectl, line numbers in
 * errors are relative to each document.
 */
export function* yamlDocuments(text: string): Generator<string> {
  for (const document of pieces(text)) if (document.trim() !== '') yield document;
}

function* pieces(text: string): Generator<string> {
  let from = 0;
  for (const { index, 0: line } of text.matchAll(/(?<![^\n])---[^\n]*\n?/g)) {
    const rest = line.slice(3).trim();
    if (rest !== '' && !rest.startsWith('#')) throw new SeparatorError(line.trimEnd(), rest);
    yield text.slice(from, index);
    from = index + line.length;
  }
  yield text.slice(from);
}

export const splitYamlDocuments = (text: string): string[] => [...yamlDocuments(text)];

/** Parses all documents in a file, skipping empty ones. */
export const parseYamlDocuments = (text: string): Json[] =>
  splitYamlDocuments(text)
    .map(parseYaml)
    .filter((value) => value !== null);
