// Tests lock wait timeouts, using a fake clock that each wait advances, and the file systems of Windows.
import { spawnSync } from 'node:child_process';
import fs, { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { FileLock } from '#app/store/lock.ts';
import { currentOwner, ownerIsAlive } from '#app/store/lockOwner.ts';
import { interceptFileOperations } from './transactions/faultyDisk.ts';

const home = mkdtempSync(join(tmpdir(), 'lock-'));
const path = join(home, 'lock');
afterAll(() => rmSync(home, { recursive: true, force: true }));

/** Acquires the lock, calling `between` after each minute of waiting. */
function waitWith(between: (minutes: number) => void): void {
  let minutes = 0;
  new FileLock(home, { monotonic: () => minutes * 60_000, sleep: () => between(++minutes) }).acquire();
}

it('times out when one command holds the lock for two minutes', () => {
  writeFileSync(path, JSON.stringify(currentOwner()));
  const notice = interceptFileOperations(() =>
    expect(() => waitWith(() => {})).toThrow(
      `timed out after 120 seconds waiting for a lock held by process ${process.pid} on `,
    ),
  );
  expect(notice).toContain(`waiting for process ${process.pid} on `);
});

it('restarts the timeout for each new lock holder', () => {
  let others = 0;
  waitWith((minutes) => {
    others = minutes;
    if (minutes < 10) writeFileSync(path, JSON.stringify(currentOwner()));
    else rmSync(path);
  });
  expect(others).toBe(10);
});

it.each([
  ['a minute', 1, 60, "cka-lab: waiting for process 4321 on old\\x1b.local, which is using the lab's data...\n"],
  ['eleven minutes', 11, 0, ''],
])('takes over the lock that another host took %s ago', (_, minutes, waited, notice) => {
  const at = Date.now() - minutes * 60_000;
  writeFileSync(path, JSON.stringify({ ...currentOwner(), pid: 4321, host: 'old\x1b.local', at }));
  let seconds = 0;
  const lock = new FileLock(home, { monotonic: () => seconds * 1001, sleep: () => void seconds++ });
  expect(interceptFileOperations(() => lock.acquire())).toBe(notice);
  expect(seconds).toBe(waited);
});

// Windows has no such ps. Neither has BusyBox, but its systems have /proc.
const hasStartTimes = spawnSync('ps', ['-o', 'lstart=', '-p', String(process.pid)]).status === 0;

it.runIf(hasStartTimes)('asks the real ps whether a process ID was reused, as it must without /proc', () => {
  const second = Math.round(Date.now() / 1000 - process.uptime());
  const isAlive = (started: number) => ownerIsAlive({ ...currentOwner(), started: `second ${started}` }, 2000);
  expect([isAlive(second), isAlive(second + 30)]).toEqual([true, false]);
});

it.each([
  ['without hard links', 'linkSync', 'EISDIR'],
  ['on which another program has its file open', 'unlinkSync', 'EBUSY'],
] as const)('is acquired and released on a file system %s', (_, operation, code) => {
  const directory = mkdtempSync(join(home, 'drive-'));
  const spy = vi.spyOn(fs, operation).mockImplementationOnce(() => {
    throw Object.assign(new Error(code), { code, syscall: operation });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  const lock = new FileLock(directory);
  lock.acquire();
  expect(readdirSync(directory)).toEqual(['lock']);
  lock.release();
  expect(readdirSync(directory)).toEqual([]);
});

it('reports a lock file that cannot be read, instead of waiting for it', () => {
  const directory = mkdtempSync(join(home, 'sudo-'));
  const lock = join(directory, 'lock');
  writeFileSync(lock, '');
  const { readFileSync } = fs;
  const spy = vi.spyOn(fs, 'readFileSync').mockImplementation((file, options) => {
    if (file === lock) throw Object.assign(new Error('EACCES'), { code: 'EACCES', syscall: 'open' });
    return readFileSync(file, options);
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });

  const time = { monotonic: () => 0, sleep: () => expect.fail('it waits') };
  expect(() => new FileLock(directory, time).acquire()).toThrow(
    `permission denied: ${lock}. Check its permissions, or set CKA_LAB_HOME to another directory`,
  );
});

it.skipIf(process.platform === 'win32')('takes over a lock that is a broken link', () => {
  const directory = mkdtempSync(join(home, 'link-'));
  fs.symlinkSync('missing', join(directory, 'lock'));
  let seconds = 0;
  new FileLock(directory, {
    monotonic: () => seconds * 1000,
    sleep: () => expect(++seconds).toBeLessThan(5),
  }).acquire();
  expect(fs.lstatSync(join(directory, 'lock')).isFile()).toBe(true);
});
