// Tests the exact error messages for invalid CustomResourceDefinitions and their schemas.
import { describe, expect, test } from 'vitest';
import { formatFieldError } from '#kubernetes/apimachinery/fieldErrors.ts';
import { builtInApiOf } from '#kubernetes/apis/resources.ts';
import type { Json } from '#lib/json.ts';
import { baselineRelease } from '#releases/index.ts';

const logic = builtInApiOf(baselineRelease).findByName('customresourcedefinitions.apiextensions.k8s.io')?.logic;

function definition(spec: Json, version: Json = {}): Json {
  const versions = [
    { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } }, ...version },
  ];
  return {
    metadata: { name: 'boats.lab.example' },
    spec: { group: 'lab.example', scope: 'Namespaced', names: { plural: 'boats', kind: 'Boat' }, versions, ...spec },
  };
}

function definitionErrors(object: Json): string[] {
  logic?.applyDefaults?.(object);
  logic?.prepareForCreate?.(object, { now: 0, user: 'x' });
  return (logic?.validate?.(object) ?? []).map(formatFieldError);
}

/** Returns the validation errors of a schema with the given `spec`, with the path prefix abbreviated. */
function schemaErrors(spec: Json): string[] {
  const root = 'spec.validation.openAPIV3Schema.properties[spec]';
  return definitionErrors(
    definition({}, { schema: { openAPIV3Schema: { type: 'object', properties: { spec } } } }),
  ).map((text) => text.replaceAll(root, 'S'));
}

const string = { type: 'string' };
const object = (properties: Json, more: Json = {}): Json => ({ type: 'object', properties, ...more });
const label = `a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')`;

const definitionCases: [name: string, object: Json, expected: string[]][] = [
  [
    'no group',
    definition({ group: '' }),
    [
      'metadata.name: Invalid value: "boats.lab.example": must be spec.names.plural+"."+spec.group',
      'spec.group: Required value',
    ],
  ],
  [
    'a group without a dot',
    { ...definition({ group: 'lab' }), metadata: { name: 'boats.lab' } },
    ['spec.group: Invalid value: "lab": should be a domain with at least one dot'],
  ],
  [
    'names',
    definition({ names: { plural: 'boats', kind: 'Bo_at', shortNames: ['B'] } }),
    [
      `spec.names.singular: Invalid value: "bo_at": ${label}`,
      `spec.names.kind: Invalid value: "Bo_at": may have mixed case, but should otherwise match: ${label}`,
      `spec.names.listKind: Invalid value: "Bo_atList": may have mixed case, but should otherwise match: ${label}`,
      `spec.names.shortNames[0]: Invalid value: "B": ${label}`,
    ],
  ],
  [
    'one name for kind and list',
    definition({ names: { plural: 'boats', kind: 'Boat', listKind: 'Boat' } }),
    ['spec.names.listKind: Invalid value: "Boat": kind and listKind may not be the same'],
  ],
  [
    'a version that is none',
    definition({}, { name: '1' }),
    [`spec.versions[0].name: Invalid value: "1": ${label}`, `spec.version: Invalid value: "1": ${label}`],
  ],
  [
    'a warning without deprecation',
    definition({}, { deprecationWarning: 'x' }),
    ['spec.versions[0].deprecationWarning: Invalid value: "x": can only be set for deprecated versions'],
  ],
  [
    'columns',
    definition({}, { additionalPrinterColumns: [{ name: '', type: 'text', jsonPath: 'spec.a' }] }),
    [
      'spec.additionalPrinterColumns[0].name: Required value',
      'spec.additionalPrinterColumns[0].type: Invalid value: "text": must be one of boolean,date,integer,number,string',
      'spec.additionalPrinterColumns[0].JSONPath: Invalid value: "spec.a": must be a simple json path starting with .',
    ],
  ],
  [
    'a scale',
    definition({}, { subresources: { scale: { specReplicasPath: '.status.n', statusReplicasPath: '' } } }),
    [
      'spec.subresources.scale.specReplicasPath: Invalid value: ".status.n": should be a json path under .spec',
      'spec.subresources.scale.statusReplicasPath: Required value',
    ],
  ],
  [
    'selectable fields',
    definition(
      {},
      {
        schema: { openAPIV3Schema: object({ spec: object({ a: string, o: object({}) }) }) },
        selectableFields: [
          { jsonPath: '.spec.z' },
          { jsonPath: '.spec.o' },
          { jsonPath: '.spec.a' },
          { jsonPath: '.spec.a' },
        ],
      },
    ),
    [
      'spec.selectableFields[0].jsonPath: Invalid value: ".spec.z": is an invalid path: does not refer to a valid field',
      'spec.selectableFields[1].jsonPath: Invalid value: ".spec.o": must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
      'spec.selectableFields[3].jsonPath: Duplicate value: ".spec.a"',
    ],
  ],
  [
    'a conversion',
    definition({
      conversion: {
        strategy: 'Webhook',
        webhook: { clientConfig: { url: 'http://x' }, conversionReviewVersions: ['v2'] },
      },
    }),
    [
      `spec.conversion.webhookClientConfig.url: Invalid value: "http": 'https' is the only allowed URL scheme; desired format: https://host[/path]`,
      'spec.conversion.conversionReviewVersions: Invalid value: ["v2"]: must include at least one of v1, v1beta1',
    ],
  ],
  [
    'a condition on what is not described',
    definition({}, { schema: { openAPIV3Schema: object({}, { oneOf: [{ properties: { b: { minLength: 1 } } }] }) } }),
    [
      'spec.validation.openAPIV3Schema.properties[b]: Required value: because it is defined in spec.validation.openAPIV3Schema.oneOf[0].properties[b]',
    ],
  ],
  [
    'preserveUnknownFields',
    definition({ preserveUnknownFields: true }),
    [
      'spec.preserveUnknownFields: Invalid value: true: cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
    ],
  ],
];

describe('CustomResourceDefinition validation', () => {
  test.each(definitionCases)('%s', (_, given, expected) => expect(definitionErrors(given)).toEqual(expected));
});

const schemaCases: [name: string, spec: Json, expected: string[]][] = [
  ['no type', {}, ['S.type: Required value: must not be empty for specified object fields']],
  [
    'an unknown type',
    { type: 'text' },
    [
      'S.type: Unsupported value: "text": supported values: "array", "boolean", "integer", "number", "object", "string"',
    ],
  ],
  ['an array of nothing', { type: 'array' }, ['S.items: Required value: must be specified']],
  [
    'items without type',
    { type: 'array', items: {} },
    ['S.items.type: Required value: must not be empty for specified array items'],
  ],
  [
    'properties and additionalProperties',
    object({ a: string }, { additionalProperties: string }),
    ['S.additionalProperties: Forbidden: additionalProperties and properties are mutual exclusive'],
  ],
  [
    'structure in anyOf',
    object({ a: string }, { anyOf: [{ properties: { a: { type: 'string' } } }] }),
    ['S.anyOf[0].properties[a].type: Forbidden: must be empty to be structural'],
  ],
  [
    'a condition on what is not described, below the root',
    object({}, { oneOf: [{ properties: { b: { minLength: 1 } } }] }),
    [],
  ],
  [
    'int or string and unknown fields',
    { 'x-kubernetes-int-or-string': true, 'x-kubernetes-preserve-unknown-fields': true },
    [
      'S.x-kubernetes-preserve-unknown-fields: Invalid value: true: must be false if x-kubernetes-int-or-string is true',
    ],
  ],
  [
    'an embedded resource',
    { 'x-kubernetes-embedded-resource': true, type: 'object' },
    [
      'S.properties: Required value: must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields',
    ],
  ],
  [
    'a pattern that looks ahead',
    { type: 'string', pattern: '^(?!x)' },
    [
      'S.pattern: Invalid value: "^(?!x)": must be a valid regular expression, but isn\'t: error parsing regexp: invalid or unsupported Perl syntax: `(?!`',
    ],
  ],
  ['a pattern with flags within', { type: 'string', pattern: '^(?i)abc[[:alnum:]]\\pL$' }, []],
  [
    'a pattern',
    { type: 'string', pattern: '[a' },
    [
      'S.pattern: Invalid value: "[a": must be a valid regular expression, but isn\'t: error parsing regexp: missing closing ]: `[a`',
    ],
  ],
  [
    'a default of another type',
    { type: 'integer', default: 'x' },
    [
      'S.default: Invalid value: "string": S.default in body must be of type integer: "string"'.replace(
        'S.default in body',
        ' in body',
      ),
    ],
  ],
  [
    'a default with unknown fields',
    object({ a: string }, { default: { b: 1 } }),
    ['S.default: Invalid value: {"b":1}: must not have unknown fields'],
  ],
  [
    'uniqueItems',
    { type: 'array', items: string, uniqueItems: true },
    ['S.uniqueItems: Forbidden: uniqueItems cannot be set to true since the runtime complexity becomes quadratic'],
  ],
  [
    'a map without keys',
    { type: 'array', items: object({}), 'x-kubernetes-list-type': 'map' },
    ['S.x-kubernetes-list-map-keys: Required value: must not be empty if x-kubernetes-list-type is map'],
  ],
  [
    'a map by an optional key',
    {
      type: 'array',
      items: object({ a: string }),
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['a'],
    },
    [
      'S.items.properties[a].default: Required value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property',
    ],
  ],
  [
    'a list type of no list',
    { type: 'string', 'x-kubernetes-list-type': 'set' },
    ['S.type: Invalid value: "string": must be array if x-kubernetes-list-type is specified'],
  ],
  ['$ref', { type: 'string', $ref: '#/x' }, ['S.$ref: Forbidden: $ref is not supported']],
  [
    'an undefined field in a rule',
    object({ a: string }, { 'x-kubernetes-validations': [{ rule: "self.b == 'x'" }] }),
    [
      `S.x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self.b == 'x'","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:5: undefined field 'b'\n | self.b == 'x'\n | ....^`,
    ],
  ],
  [
    'a rule that is no condition',
    object({ a: string }, { 'x-kubernetes-validations': [{ rule: 'self.a' }] }),
    [
      'S.x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self.a","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: cel expression must evaluate to a bool',
    ],
  ],
  [
    'a message that is no text',
    object(
      { n: { type: 'integer' } },
      { 'x-kubernetes-validations': [{ rule: 'self.n > 1', messageExpression: 'self.n' }] },
    ),
    [
      'S.x-kubernetes-validations[0].messageExpression: Invalid value: {"Rule":"self.n \\u003e 1","Message":"","MessageExpression":"self.n","Reason":null,"FieldPath":"","OptionalOldSelf":null}: messageExpression must evaluate to a string',
    ],
  ],
  [
    'the reason, path and message of a rule',
    object(
      { a: string },
      { 'x-kubernetes-validations': [{ rule: 'true', reason: 'Other', fieldPath: '.z', message: ' ' }] },
    ),
    [
      'S.x-kubernetes-validations[0].message: Invalid value: " ": must be non-empty if specified',
      'S.x-kubernetes-validations[0].reason: Unsupported value: "Other": supported values: "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"',
      'S.x-kubernetes-validations[0].fieldPath: Invalid value: ".z": must be a valid path',
    ],
  ],
  [
    'a rule that costs too much, alone and for the whole',
    {
      type: 'array',
      items: { type: 'array', items: { type: 'string' } },
      'x-kubernetes-validations': [{ rule: "self.all(a, a.all(b, b.matches('x')))" }],
    },
    [
      'S.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)',
      'S.x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema',
      'spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)',
    ],
  ],
  [
    'the old value of a list item',
    {
      type: 'array',
      maxItems: 9,
      items: { type: 'string', maxLength: 9, 'x-kubernetes-validations': [{ rule: 'self == oldSelf' }] },
    },
    [
      'S.items.x-kubernetes-validations[0].rule: Invalid value: "self == oldSelf": oldSelf cannot be used on the uncorrelatable portion of the schema within S',
    ],
  ],
  [
    'all in order',
    object({
      port: { 'x-kubernetes-int-or-string': true, anyOf: [{ type: 'integer' }, { type: 'string' }] },
      free: { 'x-kubernetes-preserve-unknown-fields': true },
    }),
    [],
  ],
];

describe('schema validation', () => {
  test.each(schemaCases)('%s', (_, spec, expected) => expect(schemaErrors(spec)).toEqual(expected));
});
