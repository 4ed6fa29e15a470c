// Tests that real clients' watches end when the served cluster is replaced.
import { expect, it, onTestFinished } from 'vitest';
import { TestApiServer } from './fixture.ts';

it('closes a watch, and returns 410 for its old resourceVersion until the client relists', async () => {
  const lab = await TestApiServer.start();
  onTestFinished(() => lab.stop());
  const path = '/api/v1/namespaces/default/configmaps';
  const watchFrom = (resourceVersion: string) => lab.watch(`${path}?watch=true&resourceVersion=${resourceVersion}`);
  const { metadata } = await lab.json('GET', path);
  const before = watchFrom(metadata.resourceVersion);
  await lab.post(path, { metadata: { name: 'old' } });
  await expect.poll(() => before.events.length).toBe(1);

  Object.assign(lab.holder, { clusterId: 'replacement' }).changed();
  await before.ended;
  const resumed = watchFrom(before.events[0].object.metadata.resourceVersion);
  await resumed.ended;
  expect(resumed.events).toMatchObject([{ type: 'ERROR', object: { code: 410, reason: 'Expired' } }]);

  const after = watchFrom((await lab.json('GET', path)).metadata.resourceVersion);
  await lab.post(path, { metadata: { name: 'new' } });
  await expect.poll(() => after.events.map(({ object }) => object.metadata.name)).toEqual(['new']);
  after.stop();
});
