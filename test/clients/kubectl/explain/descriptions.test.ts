// Tests the source and layout of the descriptions that kubectl explain prints.
import { expect, test } from 'vitest';
import { ExplainSchemaSet } from '#clients/kubectl/verbs/explain/document.ts';
import { renderPlaintext } from '#clients/kubectl/verbs/explain/plaintext.ts';
import { reflowText, wrap } from '#clients/kubectl/verbs/explain/wrap.ts';
import { getDescribedSchema } from '#kubernetes/apis/descriptions.ts';
import descriptions from '#kubernetes/apis/facts/descriptions.json' with { type: 'json' };
import { getSchemaByName, typeNames } from '#kubernetes/apis/schema.ts';

test('describes enum values and fields that refer to another type', () => {
  const textOf = (type: string, field: string) =>
    getDescribedSchema(`io.k8s.api.${type}`)?.properties?.[field] as { description?: string } | undefined;
  expect(textOf('core.v1.Container', 'imagePullPolicy')?.description).toMatch(
    /^Image pull policy\..*\n\nPossible enum values:\n - `"Always"` means that .*\n - `"IfNotPresent"` means .*\n - `"Never"` means /s,
  );
  expect(textOf('core.v1.Pod', 'status')?.description).toMatch(/^Most recently observed status of the pod\./);
});

test('the descriptions cover the same types as the schema, so both must be regenerated together', () => {
  const [, described] = descriptions as unknown as [string[], Record<string, [number, Record<string, number>]>];
  expect(Object.keys(described)).toEqual(typeNames());
  const bare = typeNames()
    .filter((name) => name.startsWith('io.k8s.api.'))
    .flatMap((name) =>
      Object.keys(getSchemaByName(name)?.properties ?? {}).flatMap((field) =>
        described[name]?.[1][field] === undefined ? [`${name}.${field}`] : [],
      ),
    );
  // Upstream has no descriptions for these fields.
  expect(bare).toEqual([
    'io.k8s.api.certificates.v1.CertificateSigningRequest.metadata',
    'io.k8s.api.certificates.v1.CertificateSigningRequestList.metadata',
    'io.k8s.api.networking.v1.IngressRule.http',
  ]);
});

test('wraps at the line width and puts a long word on a separate line', () => {
  expect(wrap('one two three', 7)).toBe('one two\nthree');
  expect(wrap('more info: https://example.com/a/long/one', 12)).toBe('more info:\nhttps://example.com/a/long/one');
  expect(wrap('a\n\n - b\n  c', 9)).toBe('a\n\n - b\n  c');
  expect(reflowText('one\ntwo:\nthree\n- four\n\n    code\nfive', 20)).toBe(
    'one two:\nthree\n- four\n\n    code\nfive',
  );
});

test('renders an enum field and a field that refers to a type', () => {
  const schemas = new ExplainSchemaSet({
    Boat: {
      type: 'object',
      description: 'Floats.',
      required: ['engine'],
      properties: {
        engine: { $ref: '#/components/schemas/Engine' },
        colour: { type: 'string', enum: ['blue', 'red'] },
      },
    },
    Engine: { type: 'object', description: 'Turns.', properties: { power: { type: 'integer' } } },
  });
  const boat = schemas.resolve({ $ref: '#/components/schemas/Boat' });
  expect(renderPlaintext(schemas, boat, [], false)).toBe(
    'DESCRIPTION:\n    Floats.\n    \nFIELDS:\n  colour\t<string>\n  enum: blue, red\n    <no description>\n\n  engine\t<Engine> -required-\n    <no description>\n\n\n',
  );
  expect(renderPlaintext(schemas, boat, ['colour'], false)).toBe(
    'FIELD: colour <string>\nENUM:\n    blue\n    red\n\nDESCRIPTION:\n    <empty>\n\n',
  );
});
