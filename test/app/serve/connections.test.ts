// Tests many requests over one keep-alive connection, and upgrades of a connection.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { podOf, TestApiServer } from './fixture.ts';

let lab: TestApiServer;
beforeAll(async () => {
  lab = await TestApiServer.start();
});
afterAll(() => lab.stop());

/**
 * Client script that repeats a create request as soon as each response arrives, and prints the distinct status codes.
 */
const client = `
const { readFileSync } = require('node:fs');
const { port, body, ...tls } = JSON.parse(readFileSync(process.argv[1], 'utf8'));
const { Agent, request } = require('node:https');
const agent = new Agent({ keepAlive: true, maxSockets: 1 });
const codes = [];
function next() {
  if (codes.length === 60) return process.stdout.write([...new Set(codes)].join());
  const record = (code) => { codes.push(code); next(); };
  const options = { host: '127.0.0.1', port, agent, ...tls, method: 'POST', path: '/api/v1/namespaces/default/configmaps?dryRun=All', headers: { 'Content-Type': 'application/json' } };
  request(options, (answer) => answer.resume().on('end', () => record(answer.statusCode))).on('error', ({ code }) => record(code)).end(body);
}
next();
`;

it('accepts consecutive large objects on one connection', async () => {
  const body = JSON.stringify({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'long' },
    data: { text: 'a line of text\n'.repeat(8000) },
  });
  const file = join(lab.folder, 'client.json');
  writeFileSync(file, JSON.stringify({ port: lab.port, body, ...lab.tls }));
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', client, file]);
  expect(stdout).toBe('201');
});

it('refuses to upgrade an exec request to another protocol', async () => {
  const pods = '/api/v1/namespaces/default/pods';
  await lab.post(pods, podOf('web'));
  const headers = { Connection: 'Upgrade', Upgrade: 'h2c' };
  const { code, text } = await lab.ask('GET', `${pods}/web/exec?command=ls&stdout=true`, { headers });

  expect([code, JSON.parse(text).message]).toMatchInlineSnapshot(`
    [
      400,
      "unable to upgrade: the supported protocols are SPDY/3.1 and WebSocket (v5.channel.k8s.io, v4.channel.k8s.io)",
    ]
  `);
});

it('closes a WebSocket that forwards two ports only when both have ended', async () => {
  await lab.post('/api/v1/namespaces/default/pods', podOf('closed'));
  lab.cluster.advance(lab.cluster.now + 20_000);
  const url = `wss://127.0.0.1:${lab.port}/api/v1/namespaces/default/pods/closed/portforward?ports=81,82`;
  const socket = new WebSocket(url, 'v4.channel.k8s.io', lab.tls);
  const failed: number[] = [];
  // The first message of each channel has only its port. Odd channels carry errors.
  socket.on('message', (bytes: Buffer) => {
    if (bytes.length <= 3) return;
    failed.push(bytes.readUInt8(0));
    if (failed.length === 1) socket.send(Buffer.from('\x02GET / HTTP/1.1\r\n\r\n'));
  });
  await once(socket, 'open');
  socket.send(Buffer.from('\x00GET / HTTP/1.1\r\n\r\n'));

  const [code] = await once(socket, 'close');
  expect([failed, code]).toEqual([[1, 3], 1000]);
});
