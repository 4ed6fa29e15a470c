// Tests which commands are kept for `cka-lab why`.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { listLastFailures, recordOutcome, recordWaiting } from '#app/store/lastFailure.ts';

it('keeps a failure behind interrupted commands, and forgets a wait that has ended', () => {
  const owner = { directory: mkdtempSync(join(tmpdir(), 'failures-')), clusterId: 'a' };
  onTestFinished(() => rmSync(owner.directory, { recursive: true }));
  const detailsOf = (line: string) => ({ command: { shown: line }, output: line });
  const record = (line: string, status: number): void => recordOutcome(owner, line, status, () => detailsOf(line));
  const list = (): string[] => listLastFailures(owner).map(({ output }) => output);

  record('apply', 1);
  const endWaiting = recordWaiting(owner, detailsOf('drain'));
  expect(list()).toEqual(['drain', 'apply']);
  endWaiting();
  expect(list()).toEqual(['apply']);

  for (const line of ['a', 'b', 'c', 'd']) record(line, 130);
  expect(list()).toEqual(['d', 'c', 'b', 'apply']);
  record('create', 1);
  expect(list()).toEqual(['create']);
});
