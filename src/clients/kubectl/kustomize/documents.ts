// Parses the objects in a file, and checks that each has the metadata by which kustomize identifies it.
import { errorMessage } from '#lib/errors.ts';
import { isObject, type Json } from '#lib/json.ts';
import { parseYamlStrictly, SeparatorError, splitYamlDocuments } from '#lib/yaml/yaml.ts';
import { CommandError } from '../errors.ts';
import { type KustomizeResource, newResource, scalarText } from './resource.ts';

export class MalformedYamlError extends CommandError {}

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

export function parseResources(text: string, file: string): KustomizeResource[] {
  let documents: Json[];
  try {
    documents = splitYamlDocuments(text).map(parseYamlStrictly);
  } catch (error) {
    if (error instanceof SeparatorError) throw new CommandError(`invalid document separator: ${error.line}`);
    throw new MalformedYamlError(
      `accumulating resources from '${file}': MalformedYAMLError: ${errorMessage(error).replace('yaml: line 1: ', 'yaml: ')} in File: ${file}`,
    );
  }
  const objects = documents.flatMap(expandList).filter((object) => object !== null);
  for (const object of objects) assertMetadata(object);
  return objects.map(newResource);
}
