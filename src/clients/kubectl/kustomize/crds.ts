// The kustomization's `crds` field: files with OpenAPI definitions of custom kinds, whose extensions mark the fields
// that hold names, labels and annotations.
import { errorMessage } from '#lib/errors.ts';
import { checkJson, jsonKind } from '#lib/go/goJson.ts';
import { isObject, type Json } from '#lib/json.ts';
import { textAfterLast } from '#lib/strings.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { CommandError } from '../errors.ts';
import type { TransformerConfig } from './configurations.ts';
import { scalarText } from './resource.ts';

type Definitions = Readonly<Record<string, Json>>;

const extension = (name: string): string => `x-kubernetes-${name}`;

/** Builds the parse error. `why` is Go's message, which differs between JSON and YAML files. */
function parseError(file: string, reason: string): CommandError {
  return new CommandError(`unable to parse open API definition from '${file}': ${reason}`);
}

function parse(text: string, file: string): Json {
  if (text.startsWith('{')) {
    const checked = checkJson(text);
    if ('error' in checked) throw parseError(file, checked.error);
    return JSON.parse(text);
  }
  try {
    return parseYaml(text) ?? {};
  } catch (error) {
    throw parseError(file, `error converting YAML to JSON: ${errorMessage(error)}`);
  }
}

function parseDefinitions(text: string, file: string): Definitions {
  const found = parse(text, file);
  const prefix = text.startsWith('{') ? '' : 'error unmarshaling JSON: while decoding JSON: ';
  if (!isObject(found))
    throw parseError(
      file,
      `${prefix}json: cannot unmarshal ${jsonKind(found)} into Go value of type accumulator.nameToApiMap`,
    );
  const wrong = Object.values(found).find((definition) => !isObject(definition));
  if (wrong !== undefined)
    throw parseError(
      file,
      `${prefix}json: cannot unmarshal ${jsonKind(wrong)} into Go value of type accumulator.OpenAPIDefinition`,
    );
  return found;
}

const propertiesOf = (definition: Json): Record<string, Json> => {
  const schema = definition?.Schema ?? definition?.schema;
  return isObject(schema?.properties) ? schema.properties : {};
};

/** Collects field specs from the properties of one type, following `$ref`s. */
function readType(
  known: TransformerConfig,
  kind: string,
  definitions: Definitions,
  type: string,
  path: readonly string[],
): void {
  // Hides the type from its own fields, which can refer to it.
  const others = { ...definitions, [type]: {} };
  for (const [name, property] of Object.entries(propertiesOf(definitions[type]))) {
    if (!isObject(property)) continue;
    const at = [...path, name];
    const spec = { kind, path: at.join('/') };
    if (property[extension('annotation')] !== undefined) known.commonAnnotations.push(spec);
    if (property[extension('label-selector')] !== undefined) known.commonLabels.push(spec);
    if (property[extension('identity')] !== undefined) known.namePrefix.push(spec);
    const target = property[extension('object-ref-kind')];
    if (property[extension('object-ref-api-version')] !== undefined && target !== undefined) {
      known.nameReferences.push({
        target: { kind: scalarText(target) },
        kind,
        path: [...at, scalarText(property[extension('object-ref-name-key')]) || 'name'].join('/'),
      });
    }
    if (typeof property.$ref === 'string') readType(known, kind, others, property.$ref, at);
  }
}

/**
 * Adds the field specs of each kind that a file defines. A type is a kind if it has `kind`, `apiVersion` and
 * `metadata`.
 */
export function addCrdDefinitions(known: TransformerConfig, text: string, file: string): void {
  const definitions = parseDefinitions(text, file);
  for (const type of Object.keys(definitions)) {
    const properties = propertiesOf(definitions[type]);
    if (['kind', 'apiVersion', 'metadata'].every((name) => properties[name]))
      readType(known, textAfterLast(type, '.'), definitions, type, []);
  }
}
