// Tests that issued certificates and tokens parse and verify, including with openssl if it is installed.

import { execFileSync } from 'node:child_process';
import { createPublicKey } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import rsaKeys from '#cluster/profiles/facts/keys.json' with { type: 'json' };
import {
  createCertificateRequest,
  ecKeyPair,
  isSignedByCa,
  issueCertificate,
  parseCertificate,
  parseCertificateRequest,
  rsaKeyPair,
  signJwt,
  verifyJwt,
} from '#lib/pki/x509.ts';
import { findRealProgram } from '../../realPrograms.ts';

const caKeys = rsaKeyPair(rsaKeys.ca);
const keys = rsaKeyPair(rsaKeys['admin.conf']);
const dates = { notBefore: Date.UTC(2026, 0, 1), notAfter: Date.UTC(2056, 0, 1) };
const ca = issueCertificate({
  subject: { CN: 'kubernetes' },
  issuer: { CN: 'kubernetes' },
  serial: 0,
  ...dates,
  isCA: true,
  publicKey: caKeys.publicKey,
  signKey: caKeys.privateKey,
});
const leaf = issueCertificate({
  subject: { CN: 'kubernetes-admin', O: ['system:masters', 'b'] },
  issuer: { CN: 'kubernetes' },
  serial: 0xfedcba9876543210n,
  ...dates,
  notAfter: Date.UTC(2027, 0, 1),
  usages: ['digital signature', 'key encipherment', 'client auth'],
  dnsNames: ['node01', '*.local'],
  ips: ['10.96.0.1', 'fd00::1'],
  publicKey: keys.publicKey,
  signKey: caKeys.privateKey,
});

const folder = mkdtempSync(join(tmpdir(), 'x509-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
};
/** The LibreSSL of macOS has other options and messages. */
const hasOpenssl = findRealProgram(['openssl'], /OpenSSL 3/, 'version') !== undefined;

test('an issued certificate parses and verifies', () => {
  expect(parseCertificate(leaf)).toMatchObject({
    CN: 'kubernetes-admin',
    O: ['system:masters', 'b'],
    issuer: { CN: 'kubernetes', O: [] },
    serial: 0xfedcba9876543210n,
    notBefore: '2026-01-01T00:00:00Z',
    notAfter: '2027-01-01T00:00:00Z',
    isCA: false,
    dnsNames: ['node01', '*.local'],
    ips: ['10.96.0.1', 'fd00::1'],
    publicKey: keys.publicKey,
  });
  expect(isSignedByCa(leaf, ca)).toBe(true);
  expect(isSignedByCa(ca, leaf)).toBe(false);
  const other = issueCertificate({
    subject: { CN: 'kubernetes' },
    issuer: { CN: 'kubernetes' },
    serial: 1,
    ...dates,
    isCA: true,
    publicKey: keys.publicKey,
    signKey: keys.privateKey,
  });
  expect(isSignedByCa(leaf, other)).toBe(false);
});

test.skipIf(!hasOpenssl)('openssl verifies an issued certificate', () => {
  const options = ['-attime', String(Date.UTC(2026, 6, 1) / 1000), '-CAfile', file('ca.crt', ca)];
  expect(execFileSync('openssl', ['verify', ...options, file('leaf.crt', leaf)]).toString()).toContain('leaf.crt: OK');
  const text = execFileSync('openssl', ['x509', '-noout', '-text', '-in', file('leaf.crt', leaf)]).toString();
  for (const line of [
    'Digital Signature, Key Encipherment',
    'TLS Web Client Authentication',
    'DNS:node01, DNS:*.local, IP Address:10.96.0.1, IP Address:FD00:0:0:0:0:0:0:1',
    'Not After : Jan  1 00:00:00 2027 GMT',
  ])
    expect(text).toContain(line);
});

test.skipIf(!hasOpenssl)("openssl accepts an RSA CA's signature, including for an elliptic curve key", () => {
  const ec = ecKeyPair(Buffer.alloc(32, 3));
  const root = issueCertificate({
    subject: { CN: 'r' },
    issuer: { CN: 'r' },
    serial: 5,
    ...dates,
    isCA: true,
    publicKey: caKeys.publicKey,
    signKey: caKeys.privateKey,
  });
  const node = issueCertificate({
    subject: { CN: 'n' },
    issuer: { CN: 'r' },
    serial: 6,
    ...dates,
    usages: ['client auth'],
    publicKey: ec.publicKey,
    signKey: caKeys.privateKey,
  });
  expect(isSignedByCa(node, root)).toBe(true);
  expect(
    execFileSync('openssl', [
      'verify',
      '-x509_strict',
      '-CAfile',
      file('r.crt', root),
      file('n.crt', node + ec.privateKey),
    ]).toString(),
  ).toContain('OK');
  const text = execFileSync('openssl', ['x509', '-noout', '-text', '-in', join(folder, 'n.crt')]).toString();
  for (const line of ['sha256WithRSAEncryption', 'id-ecPublicKey', 'X509v3 Authority Key Identifier'])
    expect(text).toContain(line);
  execFileSync('openssl', ['pkey', '-in', join(folder, 'n.crt'), '-check'], { stdio: 'ignore' });
});

test.skipIf(!hasOpenssl)('parses certificate requests from openssl and rejects forged ones', () => {
  for (const kind of [['rsa:2048'], ['ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1'], ['ed25519']]) {
    const args = [
      'req',
      '-new',
      '-newkey',
      ...kind,
      '-nodes',
      '-keyout',
      join(folder, 'k'),
      '-subj',
      '/O=dev/O=ops/CN=jane',
      '-addext',
      'subjectAltName=DNS:a.b,IP:1.2.3.4',
    ];
    const request = execFileSync('openssl', args, { stdio: ['ignore', 'pipe', 'ignore'] }).toString();
    expect(parseCertificateRequest(request)).toMatchObject({
      CN: 'jane',
      O: ['dev', 'ops'],
      dnsNames: ['a.b'],
      ips: ['1.2.3.4'],
    });
  }
  const own = createCertificateRequest({ CN: 'jane', O: ['dev'] }, keys);
  expect(
    execFileSync('openssl', ['req', '-noout', '-verify', '-subject', '-in', file('own.csr', own)], {
      stdio: ['ignore', 'pipe', 'pipe'],
    }).toString(),
  ).toContain('jane');
  const bytes = Buffer.from(own.split('\n').slice(1, -2).join(''), 'base64');
  bytes[bytes.length - 1] = (bytes[bytes.length - 1] as number) ^ 1;
  expect(() =>
    parseCertificateRequest(
      `-----BEGIN CERTIFICATE REQUEST-----\n${bytes.toString('base64')}\n-----END CERTIFICATE REQUEST-----\n`,
    ),
  ).toThrow('invalid signature');
});

test('signs and verifies JWTs', () => {
  const signer = rsaKeyPair(rsaKeys.sa);
  const token = signJwt({ sub: 'system:serviceaccount:a:b', exp: 1 }, signer.privateKey);
  expect(token.startsWith('eyJhbGciOiJSUzI1NiIsImtpZCI6I')).toBe(true);
  expect(verifyJwt(token, signer.publicKey)).toEqual({ sub: 'system:serviceaccount:a:b', exp: 1 });
  expect(verifyJwt(token, caKeys.publicKey)).toBeUndefined();
  expect(verifyJwt('nonsense', signer.publicKey)).toBeUndefined();
});

test('public keys are encoded as OpenSSL encodes them', () => {
  for (const { privateKey, publicKey } of [keys, ecKeyPair(Buffer.alloc(32, 7))])
    expect(publicKey).toBe(createPublicKey(privateKey).export({ format: 'pem', type: 'spki' }));
});
