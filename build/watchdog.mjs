// Watchdog for hung tests. Vitest enforces its timeouts inside the test's thread, so a test that never yields would
// block the run forever.
import { subscribe } from 'node:diagnostics_channel';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Longer than the timeouts in vitest.config.ts. */
const hangTimeoutMs = 330_000;

/** A Vitest reporter. If a test hangs, `hung` resolves to the failure messages. */
export class Watchdog {
  /** The test files that have finished. */
  finished = [];
  /** The time of the last progress of each running file. */
  #running = new Map();
  #children = new Set();
  /** Where test/currentTest.ts records the current test of each file. */
  #directory = mkdtempSync(join(tmpdir(), 'cka-lab-progress-'));

  constructor() {
    process.env.TEST_PROGRESS_DIR = this.#directory;
    subscribe('child_process', ({ process: child }) => this.#children.add(child));
    this.hung = new Promise((resolve) => {
      setInterval(() => {
        const files = [...this.#running].filter(([, at]) => Date.now() - at > hangTimeoutMs);
        if (files.length > 0) resolve(files.map(([file]) => this.#describeHang(file)));
      }, 1000).unref();
    });
  }

  onTestModuleQueued(module) {
    this.#running.set(module.relativeModuleId, Date.now());
  }

  onTestCaseReady({ module }) {
    this.#running.set(module.relativeModuleId, Date.now());
  }

  onTestModuleEnd(module) {
    this.#running.delete(module.relativeModuleId);
    this.finished.push(module);
  }

  /** Removes the progress files and kills any worker process that is still running. */
  close() {
    for (const child of this.#children) child.kill('SIGKILL');
    rmSync(this.#directory, { recursive: true, force: true, maxRetries: 3 });
  }

  #describeHang(file) {
    const record = join(this.#directory, encodeURIComponent(file));
    const position = existsSync(record) ? readFileSync(record, 'utf8') : 'before its first test';
    return `${file} hung ${position} (no progress for ${hangTimeoutMs / 1000} seconds)`;
  }
}
