// Tests CertificateSigningRequests: signing and validity periods, each signer's validation, and authentication with the
// issued certificate.
import { beforeEach, describe, expect, test } from 'vitest';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import rsaKeys from '#cluster/profiles/facts/keys.json' with { type: 'json' };
import type { ApiRequest, Credential, Transport } from '#kubernetes/client/index.ts';
import {
  validateKubeletClientCsr,
  validateKubeletServingCsr,
} from '#kubernetes/controllers/certificates/validation.ts';
import type { Json } from '#lib/json.ts';
import { createCertificateRequest, isSignedByCa, parseCertificate, rsaKeyPair } from '#lib/pki/x509.ts';
import { currentRelease } from '#releases/index.ts';

const initialState = Cluster.create({
  profile: 'plain',
  release: currentRelease,
  now: Date.parse('2026-11-21T00:00:00Z'),
});
const admin: Credential = { kind: 'component', user: 'admin', groups: ['system:masters'] };
const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
const keys = rsaKeyPair(rsaKeys['front-proxy-client']);

let state: ClusterState;
let cluster: Cluster;

beforeEach(() => {
  state = structuredClone(initialState);
  cluster = new Cluster(state);
  cluster.advance(cluster.now + 5000);
});

function sendRequest(method: ApiRequest['method'], at: string, body?: Json, credential: Credential = admin): Json {
  const { body: answer } = (cluster.transport as Transport).request({ method, path: at, body, credential });
  return answer.kind === 'Status' && answer.status === 'Failure' ? answer.message : answer;
}

const request = (O: string[], CN: string): string =>
  Buffer.from(createCertificateRequest({ CN, O }, keys)).toString('base64');
const make = (spec: Json): Json =>
  sendRequest('POST', path, {
    metadata: { name: 'r' },
    spec: {
      signerName: 'kubernetes.io/kube-apiserver-client',
      usages: ['client auth'],
      request: request(['ops'], 'anna'),
      ...spec,
    },
  });

function approve(): Json {
  const object = structuredClone(sendRequest('GET', `${path}/r`));
  object.status.conditions = [{ type: 'Approved', status: 'True', reason: 'KubectlApprove', message: 'm' }];
  sendRequest('PUT', `${path}/r/approval`, object);
  return sendRequest('GET', `${path}/r`).status;
}

test('an approved request is signed for the requested duration, and the certificate authenticates until it expires', () => {
  make({ expirationSeconds: 600 });
  const pem = Buffer.from(approve().certificate, 'base64').toString();
  const certificate = parseCertificate(pem);
  expect(certificate).toMatchObject({
    CN: 'anna',
    O: ['ops'],
    notBefore: '2026-11-20T23:55:05Z',
    notAfter: '2026-11-21T00:10:05Z',
  });
  expect(isSignedByCa(certificate, state.pki.ca)).toBe(true);
  const anna: Credential = { kind: 'certificate', certificate: pem };
  expect(sendRequest('GET', '/api/v1/pods', undefined, anna)).toBe(
    'pods is forbidden: User "anna" cannot list resource "pods" in API group "" at the cluster scope',
  );
  expect(
    sendRequest('POST', '/apis/authentication.k8s.io/v1/selfsubjectreviews', {}, anna).status.userInfo.groups,
  ).toEqual(['ops', 'system:authenticated']);
  cluster.advance(cluster.now + 601_000);
  expect(sendRequest('GET', '/api/v1/pods', undefined, anna)).toBe('Unauthorized');
});

test('rejects a request for the system:masters group', () => {
  expect(make({ request: request(['system:masters'], 'eve') })).toBe(
    'certificatesigningrequests.certificates.k8s.io "r" is forbidden: use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed',
  );
});

test.each([
  [['server auth'], 'invalid usage for client certificate: server auth'],
  [['digital signature'], 'missing required usage for client certificate: client auth'],
])('rejects usages %j for a client certificate', (usages, message) => {
  make({ usages });
  expect(approve().conditions.at(-1)).toMatchObject({
    type: 'Failed',
    status: 'True',
    reason: 'SignerValidationFailure',
    message,
  });
});

test('ignores a request for a third-party signer', () => {
  make({ signerName: 'example.com/mine' });
  expect(approve()).not.toHaveProperty('certificate');
});

describe('kubelet signers', () => {
  const node = {
    subject: { CN: 'system:node:n', O: ['system:nodes'] },
    CN: 'system:node:n',
    O: ['system:nodes'],
    dnsNames: [] as string[],
    ips: [] as string[],
    publicKey: '',
  };
  const client = ['client auth', 'digital signature'];
  const serving = ['server auth', 'digital signature', 'key encipherment'];

  test.each([
    [validateKubeletClientCsr, {}, client, undefined],
    [validateKubeletClientCsr, { O: [] }, client, 'subject organization is not system:nodes'],
    [validateKubeletClientCsr, { ips: ['1.2.3.4'] }, client, 'IP subjectAltNames are not allowed'],
    [validateKubeletClientCsr, { CN: 'n' }, client, 'subject common name does not begin with system:node:'],
    [validateKubeletClientCsr, {}, serving, 'usages did not match [client auth digital signature key encipherment]'],
    [validateKubeletServingCsr, { dnsNames: ['n'] }, serving, undefined],
    [validateKubeletServingCsr, {}, serving, 'DNS or IP subjectAltName is required'],
    [
      validateKubeletServingCsr,
      { dnsNames: ['n'] },
      ['server auth'],
      'usages did not match [digital signature key encipherment server auth]',
    ],
  ])('%o validates %j with usages %j', (rule, change, usages, expected) => {
    expect(rule({ ...node, ...change }, usages)).toBe(expected);
  });
});
