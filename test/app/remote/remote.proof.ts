// The client for real clusters handles kubeconfigs and responses as client-go does. The servers are local mocks.
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createRemoteConnection } from '#app/remote/connection.ts';
import { chooseProxy } from '#app/remote/proxy.ts';
import { sendWithRetries } from '#app/remote/responses.ts';
import type { ApiRequest } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { type CertificateOptions, issueCertificate, type KeyPair } from '#lib/pki/x509.ts';

const folder = mkdtempSync(join(tmpdir(), 'remote-'));
const generateKeys = (): KeyPair =>
  generateKeyPairSync('rsa', {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
const keys = new Map(['root', 'cluster', 'other', 'api'].map((name) => [name, generateKeys()]));
const keysOf = (name: string): KeyPair => keys.get(name) as KeyPair;

function issue(name: string, issuer: string, options: Partial<CertificateOptions>): string {
  const validity = { notBefore: Date.now() - 3600_000, notAfter: Date.now() + 3600_000 };
  return issueCertificate({
    subject: { CN: name },
    issuer: { CN: issuer },
    serial: 1,
    publicKey: keysOf(name).publicKey,
    signKey: keysOf(issuer).privateKey,
    ...validity,
    ...options,
  });
}

const authority = { isCA: true };
const intermediate = issue('cluster', 'root', authority);
let worker: Worker;
let ports: { api: number; http: number; socks: number };

beforeAll(async () => {
  writeFileSync(join(folder, 'ca.crt'), intermediate);
  writeFileSync(join(folder, 'other.crt'), issue('other', 'root', authority));
  const cert = issue('api', 'cluster', {
    ips: ['127.0.0.1'],
    dnsNames: ['api.test'],
    usages: ['server auth', 'digital signature'],
  });
  worker = new Worker(join(import.meta.dirname, 'remoteServer.mjs'), {
    workerData: { cert, key: keysOf('api').privateKey },
    execArgv: [],
  });
  [ports] = await once(worker, 'message');
});
afterAll(async () => {
  await worker.terminate();
  rmSync(folder, { recursive: true });
});

interface Setup {
  cluster?: Json;
  user?: Json;
  env?: Record<string, string>;
  method?: ApiRequest['method'];
}

let requests = 0;

/** Sends one request, to which the server first responds with `replies`. Returns the body or the error message. */
function send(replies: Json[], { cluster = {}, user = { token: 't' }, env = {}, method = 'GET' }: Setup = {}): Json {
  const path = join(folder, 'kubeconfig');
  const clusters = [
    { name: 'c', cluster: { server: `https://127.0.0.1:${ports.api}`, 'certificate-authority': 'ca.crt', ...cluster } },
  ];
  writeFileSync(
    path,
    JSON.stringify({
      'current-context': 'c',
      contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
      clusters,
      users: [{ name: 'u', user }],
    }),
  );
  try {
    const query = { replies: JSON.stringify(replies), n: String(requests++) };
    return createRemoteConnection(path, undefined, env).transport.request({
      method,
      path: '/api/v1/namespaces',
      query,
      credential: { kind: 'none' },
    }).body;
  } catch (error) {
    return (error as Error).message.replace(String(ports.api), 'PORT');
  }
}

describe('responses', () => {
  const retryLater = (status: number) => ({ status, headers: { 'Retry-After': '0' } });

  it('retries 429 and 5xx responses that have Retry-After, for any method', () => {
    expect(send([retryLater(429), retryLater(503)], { method: 'POST' }).attempts).toBe(3);
    expect(send([{ status: 429 }])).toMatchObject({
      reason: 'TooManyRequests',
      message: 'the server has received too many requests and has asked us to try again later',
    });
    expect(send([retryLater(403)]).reason).toBe('Forbidden');
  });

  it('waits for the Retry-After delay, and gives up after 10 retries', () => {
    const waits: number[] = [];
    const reply = { status: 429, headers: { 'Retry-After': '2' }, body: '' };
    const sleep = (milliseconds: number): void => void waits.push(milliseconds);
    expect(sendWithRetries('GET', () => reply, sleep)).toBe(reply);
    expect(waits).toEqual(Array(10).fill(2000));
  });

  it('repeats only GET after a lost connection', () => {
    expect(send(['reset']).attempts).toBe(2);
    expect(send(['reset'], { method: 'POST' })).toBe('Unable to connect to the server: EOF');
  });

  it('reports a login page, and follows redirects only within the server', () => {
    const advice = 'Check the server address, and whether a login page or proxy is in front of the API server.';
    expect(send([{ status: 200, headers: { 'Content-Type': 'text/html; charset=utf-8' }, body: '<html>' }])).toBe(
      `The response from https://127.0.0.1:PORT is not a Kubernetes API response (status 200, text/html). ${advice}`,
    );
    expect(send([{ status: 302, headers: { Location: `http://127.0.0.1:${ports.api}/login` } }])).toContain(
      '(status 302, a redirect to http://127.0.0.1:',
    );
    expect(send([{ status: 307, headers: { Location: '/api/v1/moved' } }]).kind).toBe('Echo');
  });

  it('turns a plain text failure into a Status', () => {
    expect(send([{ status: 502, body: 'Bad Gateway\n' }])).toMatchObject({
      reason: 'InternalError',
      message: 'an error on the server ("Bad Gateway") has prevented the request from succeeding',
    });
  });
});

describe('trust', () => {
  const unknownAuthority =
    'Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority';

  it('trusts an intermediate CA, but not another CA of the same root', () => {
    expect(send([]).kind).toBe('Echo');
    expect(send([], { cluster: { 'certificate-authority': 'other.crt' } })).toBe(unknownAuthority);
  });

  it('checks the name in the certificate', () => {
    expect(send([], { cluster: { 'tls-server-name': 'api.test' } }).kind).toBe('Echo');
    expect(send([], { cluster: { 'tls-server-name': 'wrong.test' } })).toBe(
      'Unable to connect to the server: tls: failed to verify certificate: x509: certificate is valid for api.test, 127.0.0.1, not wrong.test',
    );
  });

  it.each(['none', 'http', 'socks5'])('checks an address that is given as the name, with the proxy %s', (proxy) => {
    const port = proxy === 'http' ? ports.http : ports.socks;
    const route = proxy === 'none' ? {} : { 'proxy-url': `${proxy}://127.0.0.1:${port}` };
    expect(send([], { cluster: { ...route, 'tls-server-name': '127.0.0.1' } }).kind).toBe('Echo');
    expect(send([], { cluster: { ...route, 'tls-server-name': '127.0.0.2' } })).toBe(
      'Unable to connect to the server: tls: failed to verify certificate: x509: certificate is valid for api.test, 127.0.0.1, not 127.0.0.2',
    );
  });

  it.runIf(process.platform === 'linux')('uses SSL_CERT_FILE and SSL_CERT_DIR if the kubeconfig has no CA', () => {
    const cluster = { 'certificate-authority': undefined };
    expect(send([], { cluster })).toBe(unknownAuthority);
    expect(send([], { cluster, env: { SSL_CERT_FILE: join(folder, 'ca.crt') } }).kind).toBe('Echo');
    expect(send([], { cluster, env: { SSL_CERT_DIR: folder } }).kind).toBe('Echo');
  });
});

describe('credentials', () => {
  const apiVersion = 'client.authentication.k8s.io/v1';

  /** A plugin that returns a new token each time, and records its input. */
  function installPlugin(): Json {
    writeFileSync(join(folder, 'calls'), '');
    const script = `const fs = require('node:fs');
fs.appendFileSync(__dirname + '/calls', process.env.KUBERNETES_EXEC_INFO + '\\n');
const token = 'token-' + (fs.readFileSync(__dirname + '/calls', 'utf8').split('\\n').length - 1);
console.log(JSON.stringify({ apiVersion: '${apiVersion}', kind: 'ExecCredential', status: { token } }));`;
    writeFileSync(join(folder, 'plugin.cjs'), `#!${process.execPath}\n${script}`, { mode: 0o755 });
    return { apiVersion, command: './plugin.cjs', interactiveMode: 'Never', provideClusterInfo: true };
  }

  it('prefers tokenFile to token', () => {
    writeFileSync(join(folder, 'token'), 'from-file\n');
    expect(send([], { user: { token: 'inline', tokenFile: 'token' } }).authorization).toBe('Bearer from-file');
    expect(send([], { user: { token: 'inline', tokenFile: 'missing' } }).authorization).toBe('Bearer inline');
  });

  it('does not run a plugin if the user has a token', () => {
    expect(send([], { user: { token: 'inline', exec: installPlugin() } }).authorization).toBe('Bearer inline');
    expect(readFileSync(join(folder, 'calls'), 'utf8')).toBe('');
  });

  it('runs a plugin again after a 401 response', () => {
    expect(send([{ status: 401 }], { user: { exec: installPlugin() } }).authorization).toBe('Bearer token-2');
  });

  it('describes the cluster to a plugin', () => {
    const extensions = [{ name: 'client.authentication.k8s.io/exec', extension: { audience: 'a' } }];
    send([], { cluster: { 'tls-server-name': 'api.test', extensions }, user: { exec: installPlugin() } });
    expect(JSON.parse(readFileSync(join(folder, 'calls'), 'utf8')).spec.cluster).toEqual({
      server: `https://127.0.0.1:${ports.api}`,
      'tls-server-name': 'api.test',
      'certificate-authority-data': Buffer.from(intermediate).toString('base64'),
      config: { audience: 'a' },
    });
  });
});

describe('proxies', () => {
  it('connects through proxy-url', () => {
    expect(send([], { cluster: { 'proxy-url': `http://ada:secret@127.0.0.1:${ports.http}` } }).tunnel).toBe(
      `CONNECT 127.0.0.1:${ports.api} Basic YWRhOnNlY3JldA==`,
    );
    expect(send([], { cluster: { 'proxy-url': `socks5://127.0.0.1:${ports.socks}` } }).tunnel).toBe(
      `SOCKS 127.0.0.1:${ports.api}`,
    );
  });

  it('connects through HTTPS_PROXY, and still verifies the server', () => {
    const env = { HTTPS_PROXY: `127.0.0.1:${ports.http}` };
    expect(send([], { cluster: { server: 'https://api.test' }, env })).toMatchObject({
      tunnel: 'CONNECT api.test:443 undefined',
      host: 'api.test',
    });
    expect(send([], { cluster: { server: 'https://wrong.test' }, env })).toContain(
      'certificate is valid for api.test, 127.0.0.1, not wrong.test',
    );
  });

  it.each([
    ['https://api.corp.test', '', true],
    ['http://api.corp.test', '', false],
    ['https://localhost', '', false],
    ['https://127.0.0.2:6443', '', false],
    ['https://api.corp.test', '*', false],
    ['https://api.corp.test', 'other.test, corp.test', false],
    ['https://corp.test', '.corp.test', true],
    ['https://mycorp.test', 'corp.test', true],
    ['https://api.corp.test:6443', 'corp.test:443', true],
    ['https://192.0.2.7:6443', '192.0.2.0/24', false],
    ['https://[2001:db8::1]', '2001:db8::1', false],
  ])('for %s with NO_PROXY=%s: %s', (server, noProxy, isProxied) => {
    expect(chooseProxy(new URL(server), undefined, { https_proxy: 'proxy.test:3128', NO_PROXY: noProxy })).toBe(
      isProxied ? 'http://proxy.test:3128' : undefined,
    );
  });
});
