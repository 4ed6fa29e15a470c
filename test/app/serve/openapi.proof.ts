// Tests the protobuf OpenAPI v2 document that client-go requests, decoded by gnostic's field numbers.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readProtobufFields } from '#app/serve/protobuf/wire.ts';
import type { Json } from '#lib/json.ts';
import { TestApiServer, type TestServerResponse } from './fixture.ts';

const acceptType = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf';
const responseType = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';

/** Returns all values at a path of nested field numbers. */
const at = (bytes: Buffer, ...[number, ...rest]: number[]): (bigint | Buffer)[] =>
  number === undefined
    ? [bytes]
    : [...readProtobufFields(bytes)]
        .filter((field) => field.number === number)
        .flatMap(({ value }) => (rest.length > 0 ? at(value as Buffer, ...rest) : [value]));
const texts = (bytes: Buffer, ...numbers: number[]): string[] => at(bytes, ...numbers).map(String);

/** Decodes a list of name-value pairs (name = 1, value = 2). */
const entries = (bytes: Buffer, ...numbers: number[]): [string, Buffer][] =>
  at(bytes, ...numbers).map((each) => [texts(each as Buffer, 1)[0] as string, at(each as Buffer, 2)[0] as Buffer]);

const one = <T>(name: string, list: T[]): Record<string, T> => (list.length === 0 ? {} : { [name]: list[0] as T });
const some = <T>(name: string, list: T[]): Record<string, T[]> => (list.length === 0 ? {} : { [name]: list });
const any = (bytes: Buffer): Json => JSON.parse(texts(bytes, 2)[0] as string);

/** Decodes the subset of Schema that built-in types use. */
function schema(bytes: Buffer): Json {
  const within = (...numbers: number[]): Json[] => at(bytes, ...numbers).map((each) => schema(each as Buffer));
  const properties =
    at(bytes, 25).length > 0
      ? { properties: Object.fromEntries(entries(bytes, 25, 1).map(([name, value]) => [name, schema(value)])) }
      : {};
  const extensions = Object.fromEntries(entries(bytes, 31).map(([name, value]) => [name, any(value)]));
  const given = [
    one('$ref', texts(bytes, 1)),
    one('format', texts(bytes, 2)),
    one('description', texts(bytes, 4)),
    some('required', texts(bytes, 19)),
    one('type', texts(bytes, 22, 1)),
  ];
  const anys = (number: number): Json[] => at(bytes, number).map((each) => any(each as Buffer));
  const lists = [
    some('enum', anys(20)),
    some('allOf', within(24)),
    one('default', anys(5)),
    one('additionalProperties', within(21, 1)),
    one('items', within(23, 1)),
  ];
  return Object.assign({}, ...given, ...lists, properties, extensions);
}

describe('OpenAPI version 2 in protobuf', () => {
  let lab: TestApiServer;
  let answer: TestServerResponse;
  let bytes: Buffer;
  let json: Json;
  beforeAll(async () => {
    lab = await TestApiServer.start();
    answer = await lab.ask('GET', '/openapi/v2', { headers: { Accept: acceptType } });
    bytes = Buffer.from(answer.text, 'latin1');
    // The document contains non-ASCII characters.
    json = JSON.parse(Buffer.from((await lab.ask('GET', '/openapi/v2')).text, 'latin1').toString('utf8'));
  });
  afterAll(() => lab.stop());

  it('has a dedicated content type, while errors remain JSON', async () => {
    expect([answer.code, answer.headers['content-type']]).toEqual([200, responseType]);
    const refused = await lab.ask('GET', '/api/v1/pods', { headers: { Accept: acceptType } });
    expect([refused.code, JSON.parse(refused.text).reason]).toEqual([406, 'NotAcceptable']);
    const anonymous = await lab.ask('GET', '/openapi/v2', { anonymous: true, headers: { Accept: acceptType } });
    expect([anonymous.code, anonymous.headers['content-type'], JSON.parse(anonymous.text).kind]).toEqual([
      403,
      'application/json',
      'Status',
    ]);
  });

  it('has every definition from the JSON document', () => {
    expect([texts(bytes, 1), texts(bytes, 2, 1), texts(bytes, 2, 2)]).toEqual([
      ['2.0'],
      ['Kubernetes'],
      [json.info.version],
    ]);
    const definitions = Object.fromEntries(entries(bytes, 9, 1).map(([name, value]) => [name, schema(value)]));
    expect(definitions).toEqual(json.definitions);
  });

  it('has every path with its operations, parameters and responses', () => {
    const paths = entries(bytes, 8, 2);
    expect(paths.map(([name]) => name)).toEqual(Object.keys(json.paths));
    const [path, item] = paths.find(([name]) => name === '/api/v1/namespaces/{namespace}/configmaps/{name}') as [
      string,
      Buffer,
    ];
    const put = at(item, 3)[0] as Buffer;
    const { put: given, parameters } = json.paths[path];
    expect([texts(put, 1), texts(put, 5), texts(put, 6), texts(put, 7), texts(put, 10)]).toEqual([
      given.tags,
      [given.operationId],
      given.produces,
      given.consumes,
      given.schemes,
    ]);
    expect([texts(put, 8, 1, 1, 2), texts(put, 8, 1, 1, 5, 1), at(put, 8, 1, 1, 4)]).toEqual([
      ['body'],
      [given.parameters[0].schema.$ref],
      [1n],
    ]);
    expect([texts(put, 8, 1, 2, 3, 4), texts(item, 9, 1, 2, 4, 4)]).toEqual([
      given.parameters.slice(1).map(({ name }: Json) => name),
      parameters.map(({ name }: Json) => name),
    ]);
    expect(entries(put, 9, 1).map(([code, value]) => [code, texts(value, 1, 1), texts(value, 1, 2, 1, 1)])).toEqual(
      Object.entries(given.responses).map(
        ([
          code,
          {
            description,
            schema: { $ref },
          },
        ]: [string, Json]) => [code, [description], [$ref]],
      ),
    );
    expect(
      Object.fromEntries(entries(put, 13).map(([name, value]) => [name, any(value)]))[
        'x-kubernetes-group-version-kind'
      ],
    ).toEqual(given['x-kubernetes-group-version-kind']);
  });
});
