// Converts objects to the shape of kubectl's Go types, which commands that modify specific fields operate on and print.

import { decode } from '#kubernetes/apis/decode.ts';
import { inFieldOrder } from '#kubernetes/apis/fieldOrder.ts';
import {
  getSchemaByName,
  type OpenApiSchema,
  resolveSchemaRef,
  specialTypeNames,
  typeOfKind,
} from '#kubernetes/apis/schema.ts';
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import type { KubectlCall } from './call.ts';
import { CommandError } from './errors.ts';
import {
  type OperationPrinterOptions,
  objectPrinter,
  operationPrinter,
  type ResourcePrinter,
} from './printers/index.ts';
import type { ResourceInfo } from './resources/index.ts';

/** API groups that the server serves but kubectl's scheme does not include. */
const unregisteredGroups = new Set(['apiextensions.k8s.io', 'apiregistration.k8s.io']);

/** Fields that are optional in the API but that Go always serializes. */
const alwaysWritten: Readonly<Record<string, readonly string[]>> = {
  'io.k8s.api.apps.v1.StatefulSetStatus': ['availableReplicas'],
  'io.k8s.api.core.v1.ServicePort': ['targetPort'],
};

const isStruct = (schema: OpenApiSchema): boolean => {
  const type = resolveSchemaRef(schema).schema;
  return type.type === 'object' && type.additionalProperties === undefined;
};

/**
 * The value that Go serializes for an unset field: non-pointer structs and fields without `omitempty` are always
 * written.
 */
function zeroOf(schema: OpenApiSchema, isRequired: boolean): Json {
  if (schema.default !== undefined && typeof schema.default === 'object' && isStruct(schema)) return {};
  if (!isRequired) return undefined;
  const {
    name,
    schema: { type },
  } = resolveSchemaRef(schema);
  if (type === 'integer' || type === 'number' || name === specialTypeNames.intOrString) return 0;
  if (type === 'string') return '';
  return type === 'boolean' ? false : null;
}

function fillZeroValues(value: Json, schema: OpenApiSchema): void {
  if (value === null || typeof value !== 'object') return;
  const { name = '', schema: type } = resolveSchemaRef(schema);
  const written = [...(type.required ?? []), ...(alwaysWritten[name] ?? [])];
  if (Array.isArray(value)) {
    for (const item of value) if (type.items) fillZeroValues(item, type.items);
    return;
  }
  if (type.additionalProperties)
    for (const each of Object.values(value)) fillZeroValues(each, type.additionalProperties);
  for (const [field, child] of Object.entries(type.properties ?? {})) {
    if (value[field] === undefined) value[field] = zeroOf(child, written.includes(field));
    if (value[field] === undefined) delete value[field];
    else fillZeroValues(value[field], child);
  }
}

/** Returns a copy of the object in the shape of its Go type. Throws for kinds that kubectl has no type for. */
export function typedCopy(object: Json, release: Release): Json {
  const { apiVersion = '', kind = '' } = object;
  const [group = '', version = ''] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion];
  const name = unregisteredGroups.has(group) ? undefined : typeOfKind(group, version, kind, release);
  const schema = name === undefined ? undefined : getSchemaByName(name, release);
  if (name === undefined || !schema)
    throw new CommandError(
      `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} in scheme "pkg/scheme/scheme.go:28"`,
    );

  const copy = decode(deepCopy(object), name, schema).value;
  fillZeroValues(copy, schema);
  return copy;
}

/** Converts an info's object to its typed shape. Errors name the source file. */
export function typedInfo(info: ResourceInfo, release: Release): ResourceInfo {
  try {
    return { ...info, object: typedCopy(info.object, release) };
  } catch (error) {
    throw info.source ? new CommandError(`unable to decode ${goQuote(info.source)}: ${errorMessage(error)}`) : error;
  }
}

const asTyped = ({ print }: ResourcePrinter): ResourcePrinter => ({
  print: (object, write) => print(inFieldOrder(object), write),
});

/** The printer for commands that use typed objects: JSON keys follow the Go field order. */
export const typedPrinter = (
  call: KubectlCall,
  operation: string,
  options: OperationPrinterOptions = {},
): ResourcePrinter => asTyped(operationPrinter(call, operation, { ...options, keepOrder: true }));

/** Like `typedPrinter`, for commands that print only the -o output and no operation. */
export const typedObjectPrinter = (call: KubectlCall): ResourcePrinter =>
  asTyped(objectPrinter(call, '', { keepOrder: true }));
