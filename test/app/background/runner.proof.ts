// Tests the queue and the life of the background process, with a small program in place of cka-lab.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { getPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { BackgroundRunner } from '#app/background/runner.ts';
import { processExists } from '#app/store/lockOwner.ts';
import { createEmptyProgress } from '#practice/progress/index.ts';
import type { ReviewJob } from '#practice/session/review/index.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { waitUntil } from '../../until.ts';

/**
 * Logs each job. The job `crash` exits, `fail` fails, and `hold` blocks until the file `release` exists. `share` passes the
 * channel to another process, which logs its end.
 */
const program = `
const { appendFileSync, existsSync, writeFileSync } = require('node:fs');
writeFileSync(__dirname + '/pid', String(process.pid));
process.on('message', ({ item, target, goal }) => {
  const name = item ? item.id : (goal ?? target.script ?? 'review');
  if (goal) writeFileSync(__dirname + '/priority-' + goal, String(require('node:os').getPriority()));
  if (name === 'share') require('node:child_process').spawn(process.execPath, [__dirname + '/reader.cjs'], { stdio: [process.channel.fd] });
  appendFileSync(__dirname + '/log', name + ' ');
  if (name === 'crash') process.exit(1);
  while (name === 'hold' && !existsSync(__dirname + '/release')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
  process.send(name === 'fail' ? {} : { result: { shorter: [] }, renewAfter: name === 'expiring' ? 40000 : undefined });
});
`;

const reader = `process.stdin.resume().on('close', () => require('node:fs').appendFileSync(__dirname + '/log', 'closed'));`;

const reviewJob = (script = 'review'): ReviewJob => ({
  attempt: 1,
  snapshot: { eventCount: 1, live: undefined },
  target: { index: 0, script },
});

function openRunner() {
  const directory = mkdtempSync(join(tmpdir(), 'background-'));
  const path = (name: string): string => join(directory, name);
  writeFileSync(path('program.cjs'), program);
  writeFileSync(path('reader.cjs'), reader);
  const progress = createEmptyProgress();
  const runner = new BackgroundRunner({ readProgress: () => progress, readExam: () => undefined }, path('program.cjs'));
  onTestFinished(() => {
    runner.stop();
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  });
  const read = (name: string): string => (existsSync(path(name)) ? readFileSync(path(name), 'utf8').trim() : '');
  return {
    runner,
    progress,
    read,
    prepare: (...ids: string[]) => runner.prepare(ids.map((id) => ({ kind: 'lab', id }))),
    release: () => writeFileSync(path('release'), ''),
    waitForJob: (name: string) => waitUntil(() => read('log').endsWith(name)),
  };
}

it('drops obsolete preparations, and runs a review before the others', async () => {
  const { runner, prepare, release, waitForJob, read } = openRunner();
  prepare('hold', 'obsolete');
  await waitForJob('hold');
  prepare('first', 'second');
  const result = runner.runReviewJob(reviewJob());
  release();
  expect(await result).toEqual({ shorter: [] });
  await waitForJob('second');
  expect(read('log')).toBe('hold review first second');
});

it.runIf(process.platform !== 'win32')(
  'closes the channel when it stops, even if another process has inherited it',
  async () => {
    const { runner, prepare, waitForJob, read } = openRunner();
    prepare('share');
    await waitForJob('share');
    runner.stop();
    await waitForJob('closed');
    expect(read('log')).toBe('share closed');
  },
);

it('runs the job of a tick while a preparation is still running', async () => {
  const { runner, prepare, waitForJob, read } = openRunner();
  prepare('hold');
  await waitForJob('hold');
  await runner.runTickJob({ attempt: 1, goal: 'score', state: initialClusterState('plain') });
  expect(read('log')).toBe('hold score');
  expect(read('priority-score')).toBe(String(getPriority()));
});

it('repeats a request only if the progress has changed', async () => {
  const { runner, prepare, progress, waitForJob, read } = openRunner();
  prepare('same');
  await waitForJob('same');
  prepare('same');
  await runner.runReviewJob(reviewJob());
  await new Promise((resolve) => setTimeout(resolve, 50));
  await runner.runReviewJob(reviewJob());
  progress.goal = { minutes: 20 };
  prepare('same');
  await waitForJob('review same');
  expect(read('log')).toBe('same review review same');
});

it('renews only the items that have expired, and checks the others after ten minutes', async () => {
  const { runner, prepare, waitForJob, read } = openRunner();
  const clock = vi.spyOn(process, 'uptime');
  onTestFinished(() => clock.mockRestore());
  const prepareAt = async (seconds: number): Promise<void> => {
    clock.mockReturnValue(seconds);
    prepare('lasting', 'expiring', `at${seconds}`);
    await waitForJob(`at${seconds}`);
    await runner.runReviewJob(reviewJob('/'));
  };
  for (const seconds of [1, 30, 45, 602]) await prepareAt(seconds);
  expect(read('log')).toBe('lasting expiring at1 / at30 / expiring at45 / lasting expiring at602 /');
});

it('continues after a failure or a crash, until the process has crashed three times', async () => {
  const { runner, prepare, waitForJob, read } = openRunner();
  prepare('fail', 'crash', 'next');
  await waitForJob('next');
  for (const name of ['fail', 'crash', 'crash', 'review'])
    await expect(runner.runReviewJob(reviewJob(name))).rejects.toThrow('the background job failed');
  expect(read('log')).toBe('fail crash next fail crash crash');
});

it('kills the process in the middle of a job, and starts no other', async () => {
  const { runner, prepare, waitForJob, read } = openRunner();
  prepare('hold', 'queued');
  await waitForJob('hold');
  runner.stop();
  prepare('later');
  await waitUntil(() => !processExists(Number(read('pid'))));
  expect(read('log')).toBe('hold');
});

it('ends idle processes, and starts them again at the next key', async () => {
  const { runner, read, waitForJob } = openRunner();
  const timers = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => timers.mockRestore());
  const letIdle = async (): Promise<void> => {
    const pid = Number(read('pid'));
    const findIdleTimer = () => timers.mock.calls.find(([, delay]) => delay === 120_000)?.[0];
    await waitUntil(() => findIdleTimer() !== undefined);
    findIdleTimer()?.();
    timers.mockClear();
    await waitUntil(() => !processExists(pid));
  };

  await runner.runTickJob({ attempt: 1, goal: 'score', state: initialClusterState('plain') });
  await letIdle();
  runner.wake(false);
  await runner.runReviewJob(reviewJob());
  await letIdle();
  expect(read('log')).toBe('score review');

  const ended = read('pid');
  runner.wake(false);
  await waitUntil(() => ![ended, ''].includes(read('pid')));
  runner.wake(true);
  runner.wake(true);
  await waitForJob('review score');
  await runner.runReviewJob(reviewJob());
  expect(read('log')).toBe('score review score review');
});
