// Tests that a program's effects happen exactly once, however its simulation is split into intervals and saved between
// them.
import { describe, expect, test } from 'vitest';
import type { NetworkClient } from '#lib/wire/index.ts';
import type { KernelInfo } from '#linux/host/index.ts';
import {
  advancePrograms,
  type ContainerStartContext,
  type FileChange,
  type ProgramLogLine,
  type ProgramReplayState,
} from '#node/containers/index.ts';
import { createFakeDnsServer } from './fakeDnsServer.ts';

const at = Date.parse('2026-11-21T01:00:00Z');
const memory = {
  total: 4_000_000,
  used: 1_000_000,
  free: 2_000_000,
  shared: 0,
  cached: 1_000_000,
  buffers: 0,
  available: 3_000_000,
  swap: 0,
};
const kernel: KernelInfo = {
  release: '6.1.0',
  version: '#1 SMP',
  bootedAt: at,
  cores: 2,
  memory,
  busy: () => 0,
  load: () => [0, 0, 0],
};

/** An environment that responds differently on every call, so that a repeated call is detected. */
function startOf(script: string, changes: FileChange[]): ContainerStartContext {
  let asked = 0;
  const network: NetworkClient = {
    respondsToPing: () => true,
    catalogue: () => undefined,
    connect: (ip, port) => ({
      outcome: 'open',
      ip,
      port,
      listener:
        port === 53
          ? createFakeDnsServer(() => (++asked % 5 === 4 ? undefined : '10.96.0.7'))
          : { respond: () => ({ status: 200, body: `answer ${++asked}\n` }) },
    }),
  };
  const file = (path: string): string | undefined =>
    path === '/conf/word' ? `word ${++asked}\n` : path === '/etc/resolv.conf' ? 'nameserver 10.96.0.10\n' : undefined;
  const mounts = [{ path: '/conf', device: '/dev/sda1', readOnly: true }];
  return {
    image: 'busybox',
    argv: ['sh', '-c', script],
    env: { PATH: '/bin:/usr/bin' },
    at,
    hostname: 'p',
    ip: '10.244.1.2',
    kernel,
    companions: () =>
      Array.from({ length: ++asked % 7 }, (_, i) => ({ pid: i + 1, ppid: 0, argv: ['/pause'], user: 0, since: at })),
    before: 50,
    file,
    paths: () => ['/conf/word'],
    mounts,
    network,
    changes: () => changes,
    key: ['k'],
  };
}

/** Returns the script's output when it is advanced to each of the given times, with a save and load in between. */
function runInIntervals(script: string, seconds: readonly number[]): ProgramLogLine[] {
  const changes: FileChange[] = [];
  const start = startOf(script, changes);
  let past: ProgramReplayState | undefined;
  return seconds.flatMap((second) => {
    const [happened] = advancePrograms([
      { start: { ...start, past }, until: at + second * 1000, isLast: false, wrote: (change) => changes.push(change) },
    ]);
    past = JSON.parse(JSON.stringify(happened?.past)) as ProgramReplayState;
    return happened?.lines ?? [];
  });
}

describe('a restored program continues as if it had never stopped', () => {
  test.each([
    ['a counter', 'n=0; while true; do n=$((n+1)); echo $n; sleep 7; done'],
    ['what it has read', 'while true; do was=$(cat /conf/word); sleep 20; echo "$was, now $(cat /conf/word)"; done'],
    [
      'what the kernel has told it',
      'while true; do was=$(cat /proc/self/comm); sleep 20; echo "$was at $(cat /proc/uptime)"; done',
    ],
    [
      'whom it has seen',
      'while true; do was=$(ps | wc -l); sleep 20; echo "$was, now $(ps | wc -l) and $(cat /conf/word)"; done',
    ],
    ['what it was answered', 'while true; do wget -qO- web || echo nobody; sleep 13; done'],
    ['files of its own', 'while true; do date >> /tmp/log; wc -l < /tmp/log; sleep 11; done'],
    ['lines that take their time', 'while true; do printf .; sleep 3; printf "|"; sleep 4; echo; done'],
    ['chance', 'while true; do x=$RANDOM; echo "it was $x"; sleep 9; echo "it is $x"; done'],
    [
      'functions, and loops within loops',
      'say() { echo "$1 $i"; }; for i in $(seq 1 40); do say round; for j in a b; do sleep 2; say $j; done; done; echo done',
    ],
    ['something beside it', '(while true; do echo beside; sleep 8; done) & while true; do echo before; sleep 5; done'],
  ])('%s', (_, script) => {
    const whole = runInIntervals(script, [900]);
    expect(whole.length).toBeGreaterThan(20);
    expect(runInIntervals(script, [1, 12, 30, 31, 200, 201, 202, 500, 777, 900])).toEqual(whole);
  });
});
