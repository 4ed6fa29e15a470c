// The generated API types are current, and the client uses them. The compiler checks the type assertions.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, expectTypeOf, test } from 'vitest';
import type { KubeObject, StoredObject } from '#kubernetes/apimachinery/object.ts';
import type { BuiltInResources, Deployment, Pod } from '#kubernetes/apis/types.ts';
import { type Client, watchResource } from '#kubernetes/client/index.ts';

test('the generated types are up to date', () => {
  const generator = fileURLToPath(new URL('../../../scripts/apiTypes.ts', import.meta.url));
  const { status, stderr } = spawnSync(process.execPath, ['--import=tsx', generator, '--check'], { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

/** Compiled, never called. */
function _checkClientTypes(
  client: Client,
  resource: string,
  builtIn: BuiltInResources[keyof BuiltInResources],
): KubeObject {
  expectTypeOf(client.get('pods', 'web')).toEqualTypeOf<Pod>();
  expectTypeOf(client.list('deployments.apps')).toEqualTypeOf<Deployment[]>();
  expectTypeOf(client.get(resource, 'web')).toEqualTypeOf<StoredObject>();
  expectTypeOf(client.get('gateways.gateway.networking.k8s.io', 'web')).toEqualTypeOf<StoredObject>();
  // @ts-expect-error: misspelled resource
  client.list('podz');
  // @ts-expect-error: misspelled resource in a built-in group
  client.list('deployment.apps');
  // @ts-expect-error: misspelled group
  client.delete('deployments.app', 'web');
  // @ts-expect-error: object of another kind
  client.update('pods', client.get('deployments.apps', 'web'), () => {});
  // @ts-expect-error: misspelled resource
  watchResource('podz');
  // @ts-expect-error: misspelled field
  client.create('pods', { metadata: { name: 'web' }, spec: { container: [] } });
  // @ts-expect-error: field of the wrong type
  client.patch('deployments.apps', 'web', 'default', { spec: { replicas: '2' } });
  client.patch('deployments.apps', 'web', 'default', { spec: { replicas: null } });
  expectTypeOf(client.get('pods', 'web').metadata.uid).toEqualTypeOf<string>();
  watchResource('pods', ({ object }) => {
    expectTypeOf(object).toEqualTypeOf<Pod>();
    return [];
  });
  return builtIn;
}
