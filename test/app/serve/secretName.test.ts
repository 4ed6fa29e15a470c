// Tests `cka-lab serve` on a system that does not list its sockets, as macOS and Windows.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { connectToCopy } from '#app/cluster/index.ts';
import { findServerCertificateError } from '#lib/pki/certificateVerification.ts';
import { TestApiServer } from './fixture.ts';

let lab: TestApiServer;
let servername: string;

beforeAll(async () => {
  const { readFileSync } = fs;
  vi.spyOn(fs, 'readFileSync').mockImplementation((path, options) =>
    readFileSync(String(path).startsWith('/proc/net/') ? '/missing' : path, options),
  );
  syncBuiltinESMExports();
  lab = await TestApiServer.start();
  servername = lab.served.secretName ?? '';
});

afterAll(async () => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  await lab.stop();
});

it('writes a random server name into the kubeconfig, and serves a client that sends it', async () => {
  expect(servername).toMatch(/^[\da-f]{32}\.serve\.cka-lab\.invalid$/);
  expect(lab.kubeconfig).toContain(`tls-server-name: ${servername}\n`);
  expect((await lab.ask('GET', '/api/v1/nodes', { servername })).code).toBe(200);
});

it.each(['', 'kubernetes', `${'0'.repeat(32)}.serve.cka-lab.invalid`])(
  "refuses the administrator's key with the server name %j",
  async (other) => {
    await expect(lab.ask('GET', '/api/v1/nodes', { servername: other })).rejects.toThrow(
      /hang up|ECONNRESET|EPIPE|disconnected/,
    );
  },
);

it("lets the lab's own kubectl use that kubeconfig, and keeps the name out of the certificate", () => {
  const certificate = connectToCopy(lab.folder, lab.cluster)('https://127.0.0.1:6443')?.certificate?.(servername) ?? '';
  const trust = { authorities: lab.tls.ca, name: servername };
  expect(findServerCertificateError(certificate, trust, lab.cluster.now)).toBeUndefined();
  expect(findServerCertificateError(certificate, { ...trust, name: 'other' }, lab.cluster.now)).not.toContain(
    servername,
  );
});
