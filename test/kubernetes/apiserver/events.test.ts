// Tests Event aggregation: nine similar Events are recorded individually, and the rest are combined into one.
import { expect, test } from 'vitest';
import type { Json } from '#lib/json.ts';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';
import { ApiServerFixture } from './fixture.ts';

test("aggregates a ReplicaSet's Pod creation Events from the tenth onward", () => {
  const it = new ApiServerFixture();
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  it.post('/apis/apps/v1/namespaces/default/replicasets', {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: { name: 'web' },
    spec: { replicas: 12, selector: { matchLabels: labels }, template },
  });
  it.cluster.advance(it.cluster.now + 5000);
  const events: Json[] = it.get('/api/v1/namespaces/default/events?fieldSelector=involvedObject.kind=ReplicaSet').items;
  expect(events).toHaveLength(10);
  const combined = events.filter((event) =>
    event.message.startsWith('(combined from similar events): Created pod: web-'),
  );
  expect(combined.map((event) => event.count)).toEqual([3]);
  expect(
    it
      .get('/apis/events.k8s.io/v1/namespaces/default/events')
      .items.find((event: Json) => event.note === combined[0]?.message),
  ).toMatchObject({ deprecatedCount: 3, reason: 'SuccessfulCreate' });
});

test('a failure that repeats for hours remains one Event, updated less and less often but still counted', () => {
  const { type, pass } = createKubectlTerminal();
  type('run nope --image=nginx:nope');
  const rows =
    'get events --field-selector involvedObject.name=nope --sort-by=.metadata.creationTimestamp -o custom-columns=REASON:.reason,COUNT:.count,MESSAGE:.message';
  pass(60);
  expect(type(rows)).toMatchInlineSnapshot(`
    "REASON      COUNT    MESSAGE
    Scheduled   <none>   Successfully assigned default/nope to node01
    Pulling     3        Pulling image "nginx:nope"
    Failed      3        Failed to pull image "nginx:nope": rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/library/nginx:nope": failed to resolve image: docker.io/library/nginx:nope: not found
    Failed      3        Error: ErrImagePull
    BackOff     3        Back-off pulling image "nginx:nope"
    Failed      3        Error: ImagePullBackOff
    "
  `);
  pass(2 * 3600);
  expect(type(rows)).toMatchInlineSnapshot(`
    "REASON    COUNT   MESSAGE
    Pulling   28      Pulling image "nginx:nope"
    Failed    28      Failed to pull image "nginx:nope": rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/library/nginx:nope": failed to resolve image: docker.io/library/nginx:nope: not found
    BackOff   20      Back-off pulling image "nginx:nope"
    "
  `);
});
