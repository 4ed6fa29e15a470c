// Tests the rules of a review that depend only on the text of commands.
import { expect, it } from 'vitest';
import { isReadOnlyLine } from '#practice/walkthrough/commandText.ts';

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
