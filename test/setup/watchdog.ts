// Ends a worker whose test hangs. Vitest enforces its timeouts in the test's own thread, so a test that never yields
// would block the run forever. Vitest reports the lost worker as an error, and continues with the other files.
import { Worker } from 'node:worker_threads';
import { afterAll, beforeEach, expect } from 'vitest';

/** Gives Vitest the time to enforce its own timeout. */
const graceMs = 30_000;

/** For loading a file, and for its hooks. */
const defaultTimeoutMs = 300_000;

const program = `
let timer;
require('node:worker_threads').parentPort.on('message', ({ position, timeoutMs }) => {
  clearTimeout(timer);
  if (position) timer = setTimeout(() => {
    require('node:fs').writeSync(2, 'FAIL ' + position + ': no progress for ' + timeoutMs / 1000 + ' seconds\\n');
    process.kill(process.pid, 'SIGKILL');
  }, timeoutMs);
});`;

// This file runs again for each test file of a worker.
const shared = globalThis as { watchdog?: Worker };
shared.watchdog ??= new Worker(program, { eval: true, execArgv: [] });
shared.watchdog.unref();

const watch = (position?: string, timeoutMs = defaultTimeoutMs): void =>
  shared.watchdog?.postMessage({ position, timeoutMs: timeoutMs + graceMs });

watch(`${expect.getState().testPath}, before its first test`);
beforeEach(({ task }) => watch(task.fullName, task.timeout));
afterAll(() => watch());
