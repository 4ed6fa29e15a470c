// Tests that the credentials inside a registry Secret are masked wherever they appear.
import { expect, it } from 'vitest';
import { SecretMask } from '#practice/review/secretMask.ts';

it.each([
  ['.dockerconfigjson', { auths: { registry: { username: 'me', password: 'example1' } } }],
  ['.dockerconfigjson', { auths: { registry: { auth: btoa('me:example1') }, empty: null } }],
  ['.dockercfg', { registry: { password: 'example1' } }],
])('masks the password in %s: %j', (key, config) => {
  const mask = new SecretMask([{ data: { [key]: btoa(JSON.stringify(config)) } }]);
  expect(mask.maskCommand('P=example1; echo me registry')).toBe('P=<omitted>; echo me registry');
});
