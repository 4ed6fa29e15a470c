// Parses and prints the objects of a build, and checks that each has the metadata by which kustomize identifies it.

import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { isObject, type Json } from '#lib/json.ts';
import { SeparatorError, splitYamlDocuments, toYaml } from '#lib/yaml/yaml.ts';
import { YamlParser } from '#lib/yaml/yamlReader.ts';
import { resolveStrictly } from '#lib/yaml/yamlScalars.ts';
import { CommandError } from '../errors.ts';
import { type KustomizeResource, newResource, scalarText } from './resource.ts';

export class MalformedYamlError extends CommandError {}

/** Every pair of equal keys is an error, so their number grows quadratically. */
const maxKeyErrors = 1000;

/** Expands a List into its items. */
const expandList = (document: Json): Json[] =>
  Array.isArray(document?.items) && /List$/.test(scalarText(document.kind)) ? document.items : [document];

function formatGoMap(value: unknown): string {
  const entries = Object.entries(isObject(value) ? value : {}).sort(([a], [b]) => (a < b ? -1 : 1));
  return `map[${entries.map(([key, item]) => `${key}:${scalarText(item)}`).join(' ')}]`;
}

function formatGoMetadata({ apiVersion, kind, metadata }: Json): string {
  const name = `${scalarText(metadata?.name)} ${scalarText(metadata?.namespace)}`;
  return `{{${scalarText(apiVersion)} ${scalarText(kind)}} {{${name}} ${formatGoMap(metadata?.labels)} ${formatGoMap(metadata?.annotations)}}}`;
}

export function assertMetadata(object: Json): void {
  if (!object?.apiVersion && !object?.kind && !object?.metadata) throw new CommandError('missing Resource metadata');
  if (!scalarText(object.kind)) throw new CommandError(`missing kind in object ${formatGoMetadata(object)}`);
  if (!scalarText(object.metadata?.name) && !scalarText(object.metadata?.generateName))
    throw new CommandError(`missing metadata.name in object ${formatGoMetadata(object)}`);
}

/** Lists go-yaml's errors. Kustomize decodes an object after printing it, so blank lines do not count. */
function listRepeatedKeys(value: Json, parser: YamlParser, text: string): string[] {
  if (parser.repeatingMappings.size === 0 || typeof value !== 'object' || value === null) return [];

  const keys = parser.repeatingMappings.get(value);
  if (!keys) return Object.values(value).flatMap((child) => listRepeatedKeys(child, parser, text));

  let count = 0;
  const numbers = text.split('\n').map((line) => (line.trim() === '' ? count : ++count));
  const errors: string[] = [];
  for (const [i, first] of keys.entries()) {
    if (errors.length > maxKeyErrors) break;
    for (const { value: name, line } of keys.slice(i + 1).filter((key) => key.value === first.value))
      errors.push(
        `line ${numbers[line]}: mapping key ${goQuote(String(name))} already defined at line ${numbers[first.line]}`,
      );
  }
  return errors;
}

/** Kustomize reads an object's annotations as they are written, so `1.10` keeps its zero. */
function readAnnotationsAsText(objects: readonly Json[], text: string): void {
  if (!objects.some((object) => isObject(object?.metadata?.annotations))) return;

  const written = expandList(new YamlParser(text, (scalar) => scalar).document());
  for (const [i, object] of objects.entries())
    if (isObject(object?.metadata?.annotations)) object.metadata.annotations = written[i].metadata.annotations;
}

function parseDocument(text: string): KustomizeResource[] {
  const parser = new YamlParser(text, resolveStrictly);
  const objects = expandList(parser.document());
  readAnnotationsAsText(objects, text);

  return objects
    .filter((object) => object !== null)
    .map((object) => ({ ...newResource(object), keyErrors: listRepeatedKeys(object, parser, text) }));
}

export function parseResources(text: string, file: string): KustomizeResource[] {
  let resources: KustomizeResource[];
  try {
    resources = splitYamlDocuments(text).flatMap(parseDocument);
  } catch (error) {
    if (error instanceof SeparatorError) throw new CommandError(`invalid document separator: ${error.line}`);
    throw new MalformedYamlError(
      `accumulating resources from '${file}': MalformedYAMLError: ${errorMessage(error).replace('yaml: line 1: ', 'yaml: ')} in File: ${file}`,
    );
  }

  for (const { object } of resources) assertMetadata(object);
  return resources;
}

/** Repeated keys are reported only now, so a patch can still delete their object. */
export function printResource({ object, keyErrors = [] }: KustomizeResource): string {
  if (keyErrors.length > 0)
    throw new CommandError(['map[string]interface {}(nil): yaml: unmarshal errors:', ...keyErrors].join('\n  '));

  const { annotations, ...metadata } = object.metadata;
  // Malformed annotations stay, so that applying the object fails.
  if (annotations && !isObject(annotations)) return toYaml(object);

  const entries = Object.entries(isObject(annotations) ? annotations : {});
  if (entries.length > 0)
    metadata.annotations = Object.fromEntries(entries.map(([key, value]) => [key, scalarText(value)]));
  return toYaml({ ...object, metadata });
}
