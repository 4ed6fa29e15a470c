// Decodes the JSON or YAML documents in a file or stream.
import { errorMessage } from '#lib/errors.ts';
import { readJson } from '#lib/go/goJson.ts';
import { isNestedDeeperThan, type Json } from '#lib/json.ts';
import { maxNestingDepth, nestingLimitMessage } from '#lib/limits.ts';
import { parseYaml, SeparatorError, yamlDocuments } from '#lib/yaml/yaml.ts';

/** A document, with its source text if that was JSON, or the error that ends the stream. */
export type DecodedDocument = { document: Json; json?: string } | { error: Error };

const yamlFailure = (error: unknown): Error => new Error(`error converting YAML to JSON: ${errorMessage(error)}`);

/** Adds a missing final newline, so that a block scalar at the end of the file keeps its line break. */
function* decodeYaml(text: string): Generator<DecodedDocument> {
  try {
    for (const chunk of yamlDocuments(text.endsWith('\n') ? text : `${text}\n`)) yield { document: parseYaml(chunk) };
  } catch (error) {
    yield { error: error instanceof SeparatorError ? error : yamlFailure(error) };
  }
}

/**
 * Parses text that starts with `{` as JSON. On failure, falls back to YAML unless two JSON objects have already been
 * read. If both fail, reports the JSON error.
 */
export function* decodeStream(text: string): Generator<DecodedDocument> {
  if (!/^\s*\{/.test(text)) return yield* decodeYaml(text);
  let at = 0;
  for (let count = 0; text.slice(at).trim() !== ''; count++) {
    const read = readJson(text, at);
    if ('error' in read) {
      if (count > 1) return yield { error: new Error(read.error.replace(/^json: offset \d+: /, '')) };
      const rest = decodeYaml(text.slice(at).replace(/^[^\S\n]*\n?/, ''));
      const first = rest.next();
      if (first.done) return;
      yield 'error' in first.value ? { error: new Error(read.error) } : first.value;
      return yield* rest;
    }
    if (isNestedDeeperThan(read.value, maxNestingDepth))
      return yield { error: new Error(`json: the document ${nestingLimitMessage}`) };
    yield { document: read.value, json: text.slice(at, read.end).trim() };
    at = read.end;
  }
}
