// Tests the rules of a review that depend only on the text of commands.
import { expect, it } from 'vitest';
import { isReadOnlyLine } from '#practice/session/review/commandText.ts';
import { findSlips } from '#practice/session/review/slips.ts';
import type { TimelineStep } from '#practice/session/review/timeline.ts';

it.each([
  ['k -n shop get pods | grep web', true],
  ['ssh node01 "sudo journalctl -u kubelet -n 5" 2>&1', true],
  ['k get pods > pods.txt', false],
  ['k get pods && k delete pod web', false],
  ['echo $(k delete pod web)', false],
  ['ssh node01 sudo systemctl restart kubelet', false],
  ['sudo journalctl --vacuum-time=1s', false],
  ['k exec web -- cat /etc/hosts', false],
])('%s is read-only: %s', (line, expected) => {
  expect(isReadOnlyLine(line)).toBe(expected);
});

type Typed = [host: string, line: string, status: number, changes?: boolean];

const toStep = ([host, line, status, changes]: Typed): TimelineStep => ({
  ...{ kind: 'command', line, host, at: 0, startedAt: 0, end: { at: 0, status } },
  ...{ filesBefore: {}, inputs: [], evidence: [], ...(changes && { change: { before: 0 } }) },
});

it.each<[name: string, typed: Typed[], slips: string[]]>([
  [
    'a forgotten namespace',
    [
      ['base', 'k logs web', 1],
      ['base', 'kubectl -n shop logs web', 0],
    ],
    ['namespace'],
  ],
  [
    'another object',
    [
      ['base', 'k logs web', 1],
      ['base', 'k logs api -n shop', 0],
    ],
    [],
  ],
  [
    'a second try',
    [
      ['base', 'k logs web -n shop', 1],
      ['base', 'k logs web -n shop', 0],
    ],
    [],
  ],
  [
    'a test of permissions',
    [
      ['base', 'k auth can-i get pods -n a', 1],
      ['base', 'k auth can-i get pods -n b', 0],
    ],
    [],
  ],
  [
    'a missing program',
    [
      ['base', 'crictl ps', 127],
      ['base', 'ssh node01', 0],
      ['node01', 'crictl ps', 0],
    ],
    ['host'],
  ],
  [
    'a repair',
    [
      ['node02', 'rm /etc/cni/bad', 1],
      ['node01', 'rm /etc/cni/bad', 0, true],
    ],
    ['host'],
  ],
  [
    'a diagnosis',
    [
      ['node02', 'systemctl status kubelet', 3],
      ['node01', 'systemctl status kubelet', 0],
    ],
    [],
  ],
  [
    'a connection test',
    [
      ['node02', 'curl 10.0.0.1', 7],
      ['node01', 'curl 10.0.0.1', 0, true],
    ],
    [],
  ],
])('classifies %s', (_, typed, slips) => {
  expect(findSlips(typed.map(toStep), [], '', true).map(({ kind }) => kind)).toEqual(slips);
});
