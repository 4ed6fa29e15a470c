// Tests what a command shows while it waits for diagnoses, and that it goes on if they cannot be saved.
import { expect, it, onTestFinished } from 'vitest';
import { completeDiagnoses } from '#app/cli/commands/diagnosedSession.ts';
import { DiskError } from '#app/system/disk.ts';
import { redirectStreams, type StreamRedirect } from '#app/system/stdio.ts';
import type { ReviewJob } from '#practice/session/review/staged.ts';

const status = ['\r\x1b[KLooking for your mistakes...', '\r\x1b[K'];

function complete(jobCount: number, isErrorTerminal: boolean, error?: Error) {
  const shown: string[] = [];
  const streams: Partial<StreamRedirect> = { isErrorTerminal, err: (text) => void shown.push(text) };
  onTestFinished(redirectStreams(streams as StreamRedirect));

  let saved = 0;
  const result = completeDiagnoses({
    read: () => saved,
    nextJob: () => (saved < jobCount ? ({} as ReviewJob) : undefined),
    run: () => ({}),
    accept() {
      if (error) throw error;
      saved += 1;
    },
  });
  return { result, shown };
}

it.each([
  [2, true, status],
  [2, false, []],
  [0, true, []],
])('says that it is waiting for %i diagnoses only on a terminal: %s', (count, isTerminal, shown) => {
  expect(complete(count, isTerminal)).toEqual({ result: count, shown });
});

it.each(['ENOSPC', 'EFBIG', 'EROFS'])('continues without the diagnoses if saving fails with %s', (code) => {
  const error = new DiskError('could not write', { cause: Object.assign(new Error(code), { code }) });
  expect(complete(2, true, error)).toEqual({ result: 0, shown: status });
});

it('reports any other error', () => {
  expect(() => complete(2, true, new Error('damaged'))).toThrow('damaged');
});
