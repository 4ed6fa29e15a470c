// Tests streaming from containers: exec over WebSocket (handshake, channels and terminal) and followed logs.
import { request } from 'node:https';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { RemoteStdin } from '#app/serve/websocket/input.ts';
import { waitUntil } from '../../until.ts';
import { podOf, TestApiServer } from './fixture.ts';

let lab: TestApiServer;
beforeAll(async () => {
  lab = await TestApiServer.start('standard');
  const client = () => lab.cluster.client('test', { kind: 'component', user: 'x', groups: ['system:masters'] });
  await waitUntil(() => client().find('serviceaccounts', 'default', 'default') !== undefined);
  await lab.post('/api/v1/namespaces/default/pods', podOf('web'));
  await waitUntil(() => client().get('pods', 'web', 'default').status?.phase === 'Running');
});
afterAll(() => lab.stop());

/** Builds a masked frame, as clients send it. */
function masked(opcode: number, payload: Buffer, isLast = true): Buffer {
  const mask = Buffer.from([1, 2, 3, 4]);
  const body = Buffer.from(payload.map((byte, i) => byte ^ (mask[i & 3] as number)));
  const length =
    payload.length < 126
      ? Buffer.from([0x80 | payload.length])
      : Buffer.from([0x80 | 126, payload.length >> 8, payload.length & 0xff]);
  return Buffer.concat([Buffer.from([(isLast ? 0x80 : 0) | opcode]), length, mask, body]);
}

it('a terminal echoes input and supports line editing', async () => {
  let echoed = '';
  const input = new RemoteStdin(true, (text) => {
    echoed += text;
  });
  input.add(Buffer.from('lx\u007fs\r\u0004'));
  expect([await input.line(), await input.line(), echoed]).toEqual(['ls', undefined, 'lx\b \bs\r\n']);
});

it('preserves a multibyte character split across chunks', async () => {
  const input = new RemoteStdin(false, () => {});
  for (const byte of Buffer.from('grün')) input.add(Buffer.from([byte]));
  input.end();
  expect(await input.all()).toBe('grün');
});

interface Exec {
  channels: Record<number, string>;
  code: number;
}

/** `pause` is the delay between frames in milliseconds. */
function exec(query: string, frames: readonly Buffer[] = [], protocol = 'v5.channel.k8s.io', pause = 0): Promise<Exec> {
  const channels: Record<number, string> = {};
  return new Promise((resolve) => {
    const headers = {
      Connection: 'Upgrade',
      Upgrade: 'websocket',
      'Sec-WebSocket-Key': 'dGhlIHNhbXBsZSBub25jZQ==',
      'Sec-WebSocket-Version': '13',
      'Sec-WebSocket-Protocol': protocol,
    };
    const asked = request({
      host: '127.0.0.1',
      port: lab.port,
      path: `/api/v1/namespaces/default/pods/web/exec?${query}`,
      headers,
      agent: false,
      ...lab.tls,
    });
    asked.on('response', ({ statusCode = 0 }) => resolve({ channels, code: statusCode }));
    asked.on('upgrade', (answer, socket, head) => {
      let bytes = head;
      const take = (more: Buffer): void => {
        bytes = Buffer.concat([bytes, more]);
        while (bytes.length >= 2) {
          const length = bytes[1] as number;
          const [at, size] = length === 126 ? [4, bytes.length >= 4 ? bytes.readUInt16BE(2) : 1e9] : [2, length];
          if (bytes.length < at + size) return;
          const payload = bytes.subarray(at, at + size);
          if ((bytes[0] as number) === 0x82)
            channels[payload[0] as number] = (channels[payload[0] as number] ?? '') + payload.subarray(1).toString();
          if (bytes[0] === 0x88) socket.end();
          bytes = bytes.subarray(at + size);
        }
      };
      socket.on('data', take);
      socket.on('close', () => resolve({ channels, code: answer.statusCode ?? 0 }));
      for (const [i, frame] of frames.entries()) setTimeout(() => socket.write(frame), i * pause);
      take(Buffer.alloc(0));
    });
    asked.end();
  });
}

const stdin = (text: string): Buffer => masked(2, Buffer.concat([Buffer.from([0]), Buffer.from(text)]));

it('exec streams stdout, stderr, the exit status and stdin', async () => {
  const both = await exec(
    `command=sh&command=-c&command=${encodeURIComponent('echo out; echo err >&2; exit 3')}&stdout=true&stderr=true`,
  );
  expect([both.code, both.channels[1], both.channels[2]]).toEqual([101, 'out\n', 'err\n']);
  expect(JSON.parse(both.channels[3] as string)).toMatchObject({
    status: 'Failure',
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: '3' }] },
  });
  const cat = await exec('command=cat&stdin=true&stdout=true', [
    stdin('one\n'),
    stdin('two'),
    masked(2, Buffer.from([255, 0])),
  ]);
  expect([cat.channels[1], JSON.parse(cat.channels[3] as string).status]).toEqual(['one\ntwo', 'Success']);
  const archive = await exec(
    `command=sh&command=-c&command=${encodeURIComponent('echo grün > /tmp/a; tar c -C /tmp a')}&stdout=true`,
  );
  expect(archive.channels[1]).toContain('\0grün\n\0');
  const older = await exec('command=cat&stdin=true&stdout=true', [stdin('old\n')], 'v4.channel.k8s.io');
  expect(older.channels[1]).toBe('old\n');
  const slow = await exec(
    'command=sh&stdin=true&stdout=true',
    [stdin('echo old\n'), stdin('exit 4\n')],
    'v4.channel.k8s.io',
    600,
  );
  expect([slow.channels[1], JSON.parse(slow.channels[3] as string).details.causes[0].message]).toEqual(['old\n', '4']);
  const shell = await exec('command=sh&stdin=true&stdout=true&tty=true', [stdin('echo hi\r'), stdin('exit 4\r')]);
  expect(shell.channels[1]).toContain('hi\r\n');
  expect(JSON.parse(shell.channels[3] as string).details.causes[0].message).toBe('4');
});

it('closes the connection after an invalid frame, and keeps serving', async () => {
  const unmasked = Buffer.from([0x82, 1, 65]);
  expect(await exec('command=cat&stdin=true&stdout=true', [unmasked])).toEqual({ channels: {}, code: 101 });
  expect((await exec('command=echo&command=up&stdout=true')).channels[1]).toBe('up\n');
});

it('rejects unknown protocols and missing Pods before the upgrade', async () => {
  expect((await exec('command=ls', [], 'v9.channel.k8s.io')).code).toBe(400);
  expect(
    (
      await lab.ask('GET', '/api/v1/namespaces/default/pods/nobody/exec', {
        headers: {
          Connection: 'Upgrade',
          Upgrade: 'websocket',
          'Sec-WebSocket-Key': 'x',
          'Sec-WebSocket-Protocol': 'v5.channel.k8s.io',
        },
      })
    ).code,
  ).toBe(404);
});

it('a followed log ends at limitBytes', async () => {
  const pods = '/api/v1/namespaces/kube-system/pods';
  const { items } = await lab.json('GET', `${pods}?labelSelector=k8s-app%3Dkube-proxy`);
  expect((await lab.ask('GET', `${pods}/${items[0].metadata.name}/log?follow=true&limitBytes=5`)).text).toHaveLength(5);
});
