// Tests the decoder of Go structs. The expected values for charts are those of Helm 4.2.
import { expect, it } from 'vitest';
import { metadataShape } from '#clients/helm/chart/metadata.ts';
import { decodeStruct } from '#clients/helm/yaml.ts';
import { decodeContinue } from '#kubernetes/apiserver/continueToken.ts';
import { unmarshalStruct } from '#kubernetes/componentconfig/structs.ts';

it('ignores the case of a field in a chart', () => {
  expect(decodeStruct({ appversion: 2, appVersion: '3', Keywords: [null] }, metadataShape)).toEqual({
    appVersion: '2',
    keywords: [''],
  });
});

it('respects the case of a field in a file of Kubernetes', () => {
  const structs = { Rule: { level: 'string', rules: '[]v1.Rule' } };
  expect(unmarshalStruct({ rules: [{ Level: 'None' }] }, 'Rule', structs)).toEqual({
    value: { rules: [{}] },
    unknownFields: ['rules[0].Level'],
  });
});

it.each([
  ['null', 'server does not recognize this encoded version'],
  ['[]', 'json: cannot unmarshal array into Go value of type storage.continueToken'],
  ['{"rv":1.5}', 'json: cannot unmarshal number 1.5 into Go struct field continueToken.rv of type int64'],
])('refuses the continue token %s', (json, reason) => {
  expect(() => decodeContinue(Buffer.from(json).toString('base64url'))).toThrow(
    `invalid continue token: continue key is not valid: ${reason}`,
  );
});
