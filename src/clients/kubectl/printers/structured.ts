// The json, yaml, kyaml and name output formats, which need only the object.
import { byCodePoint } from '#lib/go/goFormat.ts';
import { toJson } from '#lib/go/json.ts';
import type { Json } from '#lib/json.ts';
import { toKyaml } from '#lib/yaml/kyaml.ts';
import { toYaml } from '#lib/yaml/yamlPrint.ts';
import { CommandError } from '../errors.ts';
import { isList, itemsOf, type OutputFormatFamily, type PrintRequest, type ResourcePrinter } from './printer.ts';

export function withoutManagedFields(object: Json): Json {
  if (isList(object)) return { ...object, items: object.items.map(withoutManagedFields) };
  if (object?.metadata?.managedFields === undefined) return object;
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** Returns a deep copy with keys in code point order, as Go serializes maps. */
export function sortedKeys(value: Json): Json {
  if (Array.isArray(value)) return value.map(sortedKeys);
  if (value === null || typeof value !== 'object') return value;
  const out: Record<string, Json> = {};
  for (const key of Object.keys(value).sort(byCodePoint)) out[key] = sortedKeys(value[key]);
  return out;
}

function jsonPrinter(keepOrder: boolean): ResourcePrinter {
  return { print: (object, write) => write(`${toJson(object, !keepOrder)}\n`) };
}

function yamlPrinter(): ResourcePrinter {
  let printed = 0;
  return {
    print(object, write) {
      if (printed++ > 0) write('---\n');
      write(toYaml(object));
    },
  };
}

function kyamlPrinter(keepOrder: boolean): ResourcePrinter {
  return { print: (object, write) => write(toKyaml(object, !keepOrder)) };
}

function structuredPrinter(request: PrintRequest): ResourcePrinter | undefined {
  switch (request.output.toLowerCase()) {
    case 'json':
      return jsonPrinter(request.keepOrder);
    case 'yaml':
      return yamlPrinter();
    case 'kyaml':
      return kyamlPrinter(request.keepOrder);
  }
  return undefined;
}

export const jsonYamlFormats: OutputFormatFamily = {
  names: ['json', 'yaml', 'kyaml'],
  printer(request) {
    const printer = structuredPrinter(request);
    if (!printer || request.showManagedFields) return printer;
    return { print: (object, write) => printer.print(withoutManagedFields(object), write) };
  },
};

/** Formats an object's name for output: `deployment.apps/web`. */
export function formatQualifiedName(object: {
  apiVersion?: string;
  kind?: string;
  metadata?: { name?: string };
}): string {
  if (!object.kind)
    throw new CommandError(
      'missing apiVersion or kind; try GetObjectKind().SetGroupVersionKind() if you know the type',
    );
  const slash = object.apiVersion?.indexOf('/') ?? -1;
  const group = slash > 0 ? `.${object.apiVersion?.slice(0, slash)}` : '';
  return `${object.kind.toLowerCase()}${group}/${object.metadata?.name || '<unknown>'}`;
}

/** -o name, and the default output of commands that modify objects: `deployment.apps/web created`. */
export const nameFormats: OutputFormatFamily = {
  names: ['name'],
  printer({ output, operation }) {
    const short = output.toLowerCase() === 'name';
    if (output !== '' && !short) return undefined;
    const ending = short || !operation ? '' : ` ${operation}`;
    return {
      print: (object, write) => itemsOf(object).forEach((item) => write(`${formatQualifiedName(item)}${ending}\n`)),
    };
  },
};
