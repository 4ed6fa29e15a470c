// Tests write requests: options, resource versions, deletion rules and field management.
import { beforeEach, describe, expect, test } from 'vitest';
import type { Json } from '#lib/json.ts';
import { ApiServerFixture, configMap } from './fixture.ts';

const path = '/api/v1/namespaces/default/configmaps';
let it: ApiServerFixture;
let made: Json;

beforeEach(() => {
  it = new ApiServerFixture();
  made = it.post(path, configMap('a', { data: { x: '1' } }));
});

describe('invalid options', () => {
  test.each([
    [
      'POST',
      '?dryRun=Some',
      '422 CreateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["Some"]: supported values: "All"',
    ],
    [
      'POST',
      '?fieldValidation=Loud',
      '422 CreateOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "Loud": supported values: "", "Ignore", "Strict", "Warn"',
    ],
    [
      'POST',
      `?fieldManager=${'m'.repeat(129)}`,
      '422 CreateOptions.meta.k8s.io "" is invalid: fieldManager: Too long: may not be more than 128 bytes',
    ],
    [
      'PATCH',
      '/a?force=true',
      '422 PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch',
    ],
    [
      'DELETE',
      '/a?propagationPolicy=Slow',
      '422 DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Unsupported value: "Slow": supported values: "Foreground", "Background", "Orphan", "nil"',
    ],
    [
      'DELETE',
      '/a?propagationPolicy=Orphan&orphanDependents=true',
      '422 DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Invalid value: "Orphan": orphanDependents and deletionPropagation cannot be both set',
    ],
    ['DELETE', '/a?gracePeriodSeconds=x', '400 strconv.ParseInt: parsing "x": invalid syntax'],
  ] as const)('%s %s', (method, query, answer) => {
    expect(it.said(method, `${path}${query}`, method === 'DELETE' ? undefined : configMap('b'))).toBe(answer);
  });

  test('rejects apply without a field manager', () => {
    expect(it.apply(`${path}/a`, configMap('a')).message).toBe(
      'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch',
    );
  });
});

describe('a PUT', () => {
  const put = (name: string, metadata: Json, to = path): string =>
    it.said('PUT', `${to}/${name}`, { apiVersion: 'v1', kind: 'ConfigMap', metadata });

  test("must match the object's identity and latest resourceVersion", () => {
    expect(put('a', { name: 'b' })).toBe('400 the name of the object (b) does not match the name on the URL (a)');
    expect(put('a', {})).toBe('400 the name of the object (a based on URL) was undeterminable: name must be provided');
    expect(put('a', { name: 'a', namespace: 'kube-system' })).toBe(
      '400 the namespace of the provided object does not match the namespace sent on the request',
    );
    expect(put('a', { name: 'a', uid: 'u' })).toBe(
      `409 Operation cannot be fulfilled on configmaps "a": StorageError: invalid object, Code: 4, Key: /registry/configmaps/default/a, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: u, UID in object meta: ${made.metadata.uid}`,
    );
    expect(put('a', { name: 'a', resourceVersion: '1' })).toBe(
      '409 Operation cannot be fulfilled on configmaps "a": the object has been modified; please apply your changes to the latest version and try again',
    );
    expect(put('no', { name: 'no' })).toBe('404 configmaps "no" not found');
  });

  test('takes the namespace from the path, and treats resourceVersion 0 as unconditional', () => {
    expect(it.put(`${path}/a`, configMap('a', { metadata: { resourceVersion: '0' }, data: { y: '2' } }))).toMatchObject(
      { metadata: { namespace: 'default' }, data: { y: '2' } },
    );
    expect(it.merge(`${path}/a`, { metadata: { namespace: null }, data: { y: '3' } })).toMatchObject({
      metadata: { namespace: 'default' },
      data: { y: '3' },
    });
    const namespace = it.get('/api/v1/namespaces/default');
    expect(
      it.put('/api/v1/namespaces/default', {
        ...namespace,
        metadata: { ...namespace.metadata, namespace: 'default', labels: { a: 'b' } },
      }).metadata,
    ).toMatchObject({ labels: { a: 'b' } });
  });

  test('creates a missing object for some kinds', () => {
    const url = '/api/v1/namespaces/default/limitranges/r';
    expect(
      it.said('PUT', url, { apiVersion: 'v1', kind: 'LimitRange', metadata: { name: 'r' }, spec: { limits: [] } }),
    ).toBe('201');
  });
});

test('fields that admission restores do not count as a change', () => {
  const pods = '/api/v1/namespaces/default/pods';
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p' },
    spec: { containers: [{ name: 'a', image: 'x' }] },
  };
  it.post(pods, pod);
  const { spec } = it.get(`${pods}/p`);
  const { priority: _, preemptionPolicy: __, tolerations: ___, ...rest } = spec;
  expect(it.put(`${pods}/p`, { ...pod, spec: rest })).toMatchObject({ metadata: { generation: 1 }, spec });
});

test("object size is limited by etcd's request size", () => {
  const pod = (size: number): Json => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'large' },
    spec: { containers: [{ name: 'c', image: 'nginx', args: ['x'.repeat(size)] }] },
  });
  const pods = '/api/v1/namespaces/default/pods';
  expect(it.said('POST', pods, pod(2_200_000))).toMatch(
    /^500 rpc error: code = ResourceExhausted desc = trying to send message larger than max \(22\d{5} vs\. 2097152\)$/,
  );
  expect(it.said('POST', pods, pod(1_600_000))).toBe('500 etcdserver: request is too large');
  expect(it.said('POST', pods, pod(1_500_000))).toBe('201');
});

describe('a deletion', () => {
  test('enforces its preconditions', () => {
    const { uid, resourceVersion } = made.metadata;
    expect(it.said('DELETE', `${path}/a`, { preconditions: { uid: 'u' } })).toBe(
      `409 Operation cannot be fulfilled on ConfigMap "a": the UID in the precondition (u) does not match the UID in record (${uid}). The object might have been deleted and then recreated`,
    );
    expect(it.said('DELETE', `${path}/a`, { preconditions: { resourceVersion: '1' } })).toBe(
      `409 Operation cannot be fulfilled on ConfigMap "a": the ResourceVersion in the precondition (1) does not match the ResourceVersion in record (${resourceVersion}). The object might have been modified`,
    );
  });

  test('changes nothing in a dry run, whether requested in the body or the query', () => {
    expect(it.ask('DELETE', `${path}/a`, { dryRun: ['All'] }).body).toMatchObject({
      status: 'Success',
      details: { name: 'a', kind: 'configmaps', uid: made.metadata.uid },
    });
    expect(it.said('DELETE', `${path}?dryRun=All`)).toBe('200');
    expect(it.said('GET', `${path}/a`)).toBe('200');
  });

  test('waits for finalizers and rejects new ones', () => {
    it.merge(`${path}/a`, { metadata: { finalizers: ['example.com/a'] } });
    expect(it.ask('DELETE', `${path}/a`).body.metadata).toMatchObject({
      deletionGracePeriodSeconds: 0,
      finalizers: ['example.com/a'],
    });
    expect(it.merge(`${path}/a`, { metadata: { finalizers: ['example.com/a', 'example.com/b'] } }).message).toBe(
      'ConfigMap "a" is invalid: metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers []string{"example.com/b"}',
    );
    it.merge(`${path}/a`, { metadata: { finalizers: null } });
    expect(it.said('GET', `${path}/a`)).toBe('404 configmaps "a" not found');
  });

  test('of a collection honors selectors and limits', () => {
    for (const name of ['b', 'c']) it.post(path, configMap(name, { metadata: { labels: { many: 'yes' } } }));
    expect(
      it.ask('DELETE', `${path}?labelSelector=many=yes&limit=1`).body.items.map((o: Json) => o.metadata.name),
    ).toEqual(['b']);
    expect(it.said('DELETE', `${path}?fieldSelector=data.x=1`)).toBe(
      '400 "data.x" is not a known field selector: only "metadata.name", "metadata.namespace"',
    );
  });
});

describe('patches', () => {
  const patch = (contentType: string, body: Json, query = ''): string =>
    it.said('PATCH', `${path}/a${query}`, body, { headers: { contentType: contentType as 'application/json' } });

  test('with unknown fields are rejected under strict validation', () => {
    expect(patch('application/strategic-merge-patch+json', { dta: { x: '1' } }, '?fieldValidation=Strict')).toBe(
      '422  "" is invalid: patch: Invalid value: "map[dta:map[x:1]]": strict decoding error: unknown field "dta"',
    );
    expect(patch('application/merge-patch+json', { dta: {} }, '?fieldValidation=Strict')).toMatch(
      /^422 {2}"" is invalid: patch: Invalid value: "{.*}": strict decoding error: unknown field "dta"$/,
    );
    const { warnings } = it.ask(
      'PATCH',
      `${path}/a`,
      { dta: {} },
      { headers: { contentType: 'application/merge-patch+json' } },
    );
    expect(warnings).toEqual(['unknown field "dta"']);
  });

  test('with wrongly typed values are rejected with the whole patched object in the message', () => {
    const whole =
      /^422 {2}"" is invalid: patch: Invalid value: "{\\"apiVersion\\":\\"v1\\",\\"data\\":.*}": json: cannot unmarshal number into Go struct field ConfigMap\.data of type string$/;
    expect(patch('application/merge-patch+json', { data: { x: 1 } })).toMatch(whole);
    expect(patch('application/json-patch+json', [{ op: 'add', path: '/data/x', value: 1 }])).toMatch(whole);
  });

  test('with an unsupported media type, too many operations or a failed operation are rejected', () => {
    expect(patch('application/json', {})).toMatch(
      /^415 the body of the request was in an unknown format - accepted media types include: application\/json-patch\+json, /,
    );
    expect(patch('application/json-patch+json', Array(10_001).fill({ op: 'remove', path: '/x' }))).toBe(
      '413 Request entity too large: The allowed maximum operations in a JSON patch is 10000, got 10001',
    );
    expect(patch('application/json-patch+json', [{ op: 'test', path: '/data/x', value: '2' }])).toBe(
      '422 the server rejected our request due to an error in our request',
    );
  });

  test('that change the UID are rejected', () => {
    expect(patch('application/merge-patch+json', { metadata: { uid: 'u' } })).toBe(
      '422 ConfigMap "a" is invalid: metadata.uid: Invalid value: "u": field is immutable',
    );
  });
});

describe('managed fields', () => {
  const managers = (object: Json): string[] =>
    (object.metadata.managedFields ?? []).map((e: Json) => `${e.manager} ${e.operation} ${JSON.stringify(e.fieldsV1)}`);

  test('are cleared by a single empty entry, and tracking resumes on apply', () => {
    expect(managers(made)).toEqual(['test Update {"f:data":{".":{},"f:x":{}}}']);
    expect(managers(it.merge(`${path}/a`, { metadata: { managedFields: [] } }))).toHaveLength(1);
    expect(managers(it.merge(`${path}/a`, { metadata: { managedFields: [{}] }, data: { y: '2' } }))).toEqual([]);
    expect(it.apply(`${path}/a?fieldManager=m`, configMap('a', { data: { x: '2' } })).message).toBe(
      'Apply failed with 1 conflict: conflict with "before-first-apply" using v1: .data.x',
    );
    expect(managers(it.apply(`${path}/a?fieldManager=m&force=true`, configMap('a', { data: { x: '2' } })))).toEqual([
      'm Apply {"f:data":{"f:x":{}}}',
      'before-first-apply Update {"f:data":{".":{},"f:y":{}}}',
    ]);
  });

  test('merge the oldest entries when there are more than ten updaters', () => {
    for (let i = 0; i < 12; i++) it.merge(`${path}/a?fieldManager=m${i}`, { data: { [`k${i}`]: '1' } });
    const all = managers(it.get(`${path}/a`));
    expect(all).toHaveLength(10);
    expect(all.some((text) => text.startsWith('ancient-changes Update'))).toBe(true);
  });

  test('cover only the submitted fields, not those set by admission or binding', () => {
    const pods = '/api/v1/namespaces/default/pods';
    it.post(`${pods}?fieldManager=creator`, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p' },
      spec: { containers: [{ name: 'c', image: 'nginx' }] },
    });
    it.cluster.advance(it.cluster.now + 5000);
    const { metadata, spec } = it.get(`${pods}/p`);
    expect(spec).toMatchObject({ nodeName: expect.any(String), priority: 0, serviceAccountName: 'default' });
    expect(
      metadata.managedFields.map((entry: Json) => [entry.manager, Object.keys(entry.fieldsV1['f:spec'] ?? {}).join()]),
    ).toEqual([
      [
        'creator',
        'f:containers,f:dnsPolicy,f:enableServiceLinks,f:restartPolicy,f:schedulerName,f:securityContext,f:terminationGracePeriodSeconds',
      ],
      ['kubelet', ''],
    ]);
  });

  test('omit fields that are serialized as null', () => {
    const role = {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: 'sum' },
      aggregationRule: { clusterRoleSelectors: [{ matchLabels: { a: 'b' } }] },
    };
    const { rules, metadata } = it.post('/apis/rbac.authorization.k8s.io/v1/clusterroles', role);
    expect([rules, metadata.managedFields[0].fieldsV1]).toEqual([
      null,
      { 'f:aggregationRule': { '.': {}, 'f:clusterRoleSelectors': {} } },
    ]);
  });

  test('identify list items by their keys, including defaulted keys', () => {
    const services = '/api/v1/namespaces/default/services';
    const service = (port: Json): Json => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 's' },
      spec: { ports: [{ port: 80, ...port }] },
    });
    it.apply(`${services}/s?fieldManager=m`, service({}));
    const applied = it.apply(`${services}/s?fieldManager=m`, service({ name: 'web' }));
    expect(applied.spec.ports).toEqual([{ name: 'web', port: 80, protocol: 'TCP', targetPort: 80 }]);
    expect(Object.keys(applied.metadata.managedFields[0].fieldsV1['f:spec']['f:ports'])).toEqual([
      'k:{"port":80,"protocol":"TCP"}',
    ]);
  });

  test('remove a field that an applier omits, unless another manager owns it', () => {
    it.apply(`${path}/b?fieldManager=one`, configMap('b', { data: { x: '1', y: '1' } }));
    it.apply(`${path}/b?fieldManager=two`, configMap('b', { data: { x: '1' } }));
    expect(it.apply(`${path}/b?fieldManager=one`, configMap('b', { data: {} })).data).toEqual({ x: '1' });
    const labelled = it.apply(`${path}/b?fieldManager=one`, configMap('b', { metadata: { labels: { l: '1' } } }));
    expect(it.apply(`${path}/b?fieldManager=one`, configMap('b')).metadata).toMatchObject({
      name: 'b',
      uid: labelled.metadata.uid,
      creationTimestamp: labelled.metadata.creationTimestamp,
    });
    expect(it.get(`${path}/b`).metadata.labels).toBeUndefined();
    expect(it.apply(`${path}/b?fieldManager=three`, configMap('b', { data: { x: '9' } })).message).toBe(
      'Apply failed with 1 conflict: conflict with "two": .data.x',
    );
  });
});
