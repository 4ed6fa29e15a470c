// Tests ServiceAccount tokens: their claims, the identity that they authenticate, and when they become invalid.
import { beforeEach, describe, expect, test } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import type { ApiRequest, Credential, Transport } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { justStartedClusterState } from '../../initialClusters.ts';

const admin: Credential = { kind: 'component', user: 'admin', groups: ['system:masters'] };
const issuer = 'https://kubernetes.default.svc.cluster.local';

let cluster: Cluster;

beforeEach(() => {
  cluster = new Cluster(justStartedClusterState());
  sendRequest('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'robot' } });
});

function sendRequest(method: ApiRequest['method'], path: string, body?: Json, credential: Credential = admin): Json {
  const { body: answer } = (cluster.transport as Transport).request({ method, path, body, credential });
  return answer.kind === 'Status' && answer.status === 'Failure' ? answer.message : answer;
}

const request = (spec: Json = {}): Json =>
  sendRequest('POST', '/api/v1/namespaces/default/serviceaccounts/robot/token', { spec });
const claimsOf = (token: string): Json =>
  JSON.parse(Buffer.from(token.split('.')[1] as string, 'base64url').toString());
const review = (token: string, audiences?: string[]): Json =>
  sendRequest('POST', '/apis/authentication.k8s.io/v1/tokenreviews', {
    spec: { token, ...(audiences ? { audiences } : {}) },
  }).status;
const whoami = (token: string): Json =>
  sendRequest('POST', '/apis/authentication.k8s.io/v1/selfsubjectreviews', {}, { kind: 'token', token });
const pod = (serviceAccountName = 'robot'): Json =>
  sendRequest('POST', '/api/v1/namespaces/default/pods', {
    metadata: { name: 'p' },
    spec: { serviceAccountName, nodeName: 'node01', containers: [{ name: 'c', image: 'nginx' }] },
  });

describe('TokenRequests', () => {
  test('a token contains its subject, audience and expiration', () => {
    const { status, spec } = request({ expirationSeconds: 1200 });
    const seconds = Math.floor(cluster.now / 1000);
    expect(spec).toEqual({ audiences: [issuer], expirationSeconds: 1200, boundObjectRef: null });
    expect(status.expirationTimestamp).toBe('2026-11-21T00:20:05Z');
    expect(claimsOf(status.token)).toMatchObject({
      aud: [issuer],
      exp: seconds + 1200,
      iat: seconds,
      nbf: seconds,
      iss: issuer,
      sub: 'system:serviceaccount:default:robot',
    });
    expect(JSON.parse(Buffer.from(status.token.split('.')[0], 'base64url').toString())).toEqual({
      alg: 'RS256',
      kid: expect.any(String),
    });
    expect(Object.keys(claimsOf(status.token)['kubernetes.io'])).toEqual(['namespace', 'serviceaccount']);
  });

  test('a Pod-bound token names the Pod and its Node, and is extended to a year for the lifetime that kubelets request', () => {
    pod();
    const { status } = request({
      expirationSeconds: 3607,
      boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p' },
    });
    const claims = claimsOf(status.token);
    expect(claims.exp - claims.iat).toBe(365 * 24 * 3600);
    expect(claims['kubernetes.io']).toMatchObject({
      node: { name: 'node01' },
      pod: { name: 'p' },
      warnafter: claims.iat + 3607,
    });
    const extra = whoami(status.token).status.userInfo.extra;
    expect(extra).toMatchObject({
      'authentication.kubernetes.io/credential-id': [`JTI=${claims.jti}`],
      'authentication.kubernetes.io/node-name': ['node01'],
      'authentication.kubernetes.io/pod-name': ['p'],
    });
  });

  test.each([
    [
      { expirationSeconds: 2 ** 33 },
      'TokenRequest.authentication.k8s.io "" is invalid: spec.expirationSeconds: Invalid value: 8589934592: may not specify a duration larger than 2^32 seconds',
    ],
    [{ boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'q' } }, 'pods "q" not found'],
    [
      { boundObjectRef: { apiVersion: 'v1', kind: 'ConfigMap', name: 'q' } },
      'cannot bind token to object of type /v1, Kind=ConfigMap',
    ],
    [
      { boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p' } },
      'cannot bind token for serviceaccount "robot" to pod running with different serviceaccount name.',
    ],
    [
      { boundObjectRef: { apiVersion: 'v1', kind: 'Node', name: 'node01', uid: 'x' } },
      'Operation cannot be fulfilled on Node "node01": the UID in the bound object reference (x) does not match the UID in record. The object might have been deleted and then recreated',
    ],
  ])('are rejected: %j', (spec, message) => {
    pod('default');
    expect(request(spec)).toBe(message);
  });
});

describe('TokenReviews', () => {
  test('return the user for a valid token and the reason for an invalid one', () => {
    const { token } = request().status;
    expect(review(token)).toMatchObject({
      authenticated: true,
      audiences: [issuer],
      user: { username: 'system:serviceaccount:default:robot' },
    });
    expect(review(token, ['vault'])).toEqual({
      user: {},
      error: `[invalid bearer token, token audiences ["${issuer}"] is invalid for the target audiences ["vault"]]`,
    });
    expect(review(request({ audiences: ['vault'] }).status.token, ['vault', 'x']).audiences).toEqual(['vault']);
    expect(review('junk')).toEqual({ user: {}, error: 'invalid bearer token' });
    cluster.advance(cluster.now + 3_601_000);
    expect(review(token).error).toBe('[invalid bearer token, service account token has expired]');
    expect(whoami(token)).toBe('Unauthorized');
  });

  test('a token is invalidated when its ServiceAccount or bound object is deleted', () => {
    pod();
    const free = request().status.token;
    const bound = request({ boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p' } }).status.token;
    sendRequest('DELETE', '/api/v1/namespaces/default/pods/p', { gracePeriodSeconds: 0 });
    expect(review(bound).error).toBe('[invalid bearer token, service account token has been invalidated]');
    sendRequest('DELETE', '/api/v1/namespaces/default/serviceaccounts/robot');
    expect(review(free).error).toBe('[invalid bearer token, serviceaccounts "robot" not found]');
    sendRequest('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'robot' } });
    expect(review(free).error).toMatch(/service account UID \(.+\) does not match claim/);
  });
});

describe('token Secrets', () => {
  const path = '/api/v1/namespaces/default/secrets';
  const make = (account: string): Json =>
    sendRequest('POST', path, {
      metadata: { name: 't', annotations: { 'kubernetes.io/service-account.name': account } },
      type: 'kubernetes.io/service-account-token',
    });

  test('are populated, authenticate, are labeled as used, and are deleted with the ServiceAccount', () => {
    make('robot');
    const secret = sendRequest('GET', `${path}/t`);
    expect(Object.keys(secret.data)).toEqual(['ca.crt', 'namespace', 'token']);
    expect(secret.metadata.annotations['kubernetes.io/service-account.uid']).toMatch(/-/);
    const token = Buffer.from(secret.data.token, 'base64').toString();
    expect(claimsOf(token)).toMatchObject({
      iss: 'kubernetes/serviceaccount',
      'kubernetes.io/serviceaccount/secret.name': 't',
      sub: 'system:serviceaccount:default:robot',
    });
    expect(whoami(token).status.userInfo.username).toBe('system:serviceaccount:default:robot');
    expect(sendRequest('GET', `${path}/t`).metadata.labels).toEqual({
      'kubernetes.io/legacy-token-last-used': '2026-11-21',
    });
    sendRequest('DELETE', '/api/v1/namespaces/default/serviceaccounts/robot');
    expect(sendRequest('GET', `${path}/t`)).toBe('secrets "t" not found');
    expect(review(token).error).toBe('[invalid bearer token, Token has been invalidated]');
  });

  test('for a nonexistent ServiceAccount are deleted', () => {
    make('ghost');
    expect(sendRequest('GET', `${path}/t`)).toBe('secrets "t" not found');
  });
});
