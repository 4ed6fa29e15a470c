// Tests that the save file survives concurrent commands, kills at any point, and corruption.
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { chownSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { checksum } from '#app/store/checksum.ts';
import { FileLock } from '#app/store/lock.ts';
import { currentOwner } from '#app/store/lockOwner.ts';
import { ensureDirectory, toDiskError } from '#app/system/disk.ts';
import { labHome, userHomeDirectory } from '#app/system/home.ts';
import { waitUntil } from '../../until.ts';

const folder = mkdtempSync(join(tmpdir(), 'store-'));
const program = join(folder, 'counter.cjs');

beforeAll(() => {
  buildSync({
    entryPoints: [join(import.meta.dirname, 'fakeClusterProgram.ts')],
    bundle: true,
    platform: 'node',
    outfile: program,
  });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const start = (home: string, ...words: string[]): ChildProcess =>
  spawn(process.execPath, [program, home, ...words], { env: process.env, stdio: 'ignore' });
const ended = (child: ChildProcess): Promise<number | null> => new Promise((done) => child.on('close', done));
const names = (home: string): string[] =>
  execFileSync(process.execPath, [program, home, 'list'], { env: process.env, encoding: 'utf8' })
    .split('\n')
    .filter(Boolean);
const newHome = (): string => mkdtempSync(join(folder, 'home-'));

describe('save file', () => {
  it('applies every one of many concurrent commands', { tags: ['nightly'] }, async () => {
    const home = newHome();
    const statuses = await Promise.all(Array.from({ length: 40 }, (_, i) => ended(start(home, 'add', `n${i}`))));
    expect(new Set(statuses)).toEqual(new Set([0]));
    expect(names(home).sort()).toEqual(Array.from({ length: 40 }, (_, i) => `n${i}`).sort());
    expect(readdirSync(home).sort()).toEqual(['cluster.json', 'cluster.previous.json']);
  });

  it('holds either the old or the new state when commands are killed', { tags: ['nightly'] }, async () => {
    const home = newHome();
    let before = 0;
    for (let round = 0; round < 6; round++) {
      const marker = `${home}.${round}`;
      const writers = ['a', 'b', 'c'].map((name) => start(home, 'forever', `${name}${round}`, marker));
      const ends = writers.map(ended);
      // A reader could wait for minutes, because the writers take the lock again as soon as they release it.
      await waitUntil(() => existsSync(marker));
      for (const writer of writers) {
        await new Promise((done) => setTimeout(done, 60 + ((round * 37) % 50)));
        writer.kill('SIGKILL');
      }
      await Promise.all(ends);
      const now = names(home);
      expect(now.length).toBeGreaterThanOrEqual(before);
      for (const writer of 'abc') {
        const own = now.filter((name) => name.startsWith(`${writer}${round}-`));
        expect(own).toEqual(own.map((_, i) => `${writer}${round}-${i}`));
      }
      before = now.length;
    }
    expect(before).toBeGreaterThan(0);
    writeFileSync(join(home, 'lock.1-waited.draft'), ''); // Left by a process killed while waiting.
    execFileSync(process.execPath, [program, home, 'add', 'last'], { env: process.env });
    expect(readdirSync(home).filter((name) => !name.endsWith('.json') && name !== 'lock')).toEqual([]);
  });

  it.each([
    ['cut short', (text: Buffer) => text.subarray(0, text.length / 2)],
    ['empty', () => Buffer.alloc(0)],
    ['with one letter changed', (text: Buffer) => Buffer.from(text.toString().replace('two', 'owt'))],
  ])('falls back to the previous generation when the file is %s', (_, damage) => {
    const home = newHome();
    for (const name of ['one', 'two'])
      execFileSync(process.execPath, [program, home, 'add', name], { env: process.env });
    const path = join(home, 'cluster.json');
    const damaged = damage(readFileSync(path));
    writeFileSync(path, damaged);
    const listed = spawnSync(process.execPath, [program, home, 'list'], { env: process.env, encoding: 'utf8' });
    expect(listed.stdout).toBe('one\n');
    const kept = readdirSync(home).find((name) => name.startsWith('cluster.damaged-')) as string;
    expect(listed.stderr).toContain(join(home, kept));
    expect(readFileSync(join(home, kept))).toEqual(Buffer.from(damaged));
    expect(names(home)).toEqual(['one']);
  });

  it('reports a missing previous generation, and starts fresh the next time', { tags: ['nightly'] }, () => {
    const home = newHome();
    writeFileSync(join(home, 'cluster.json'), 'nonsense');
    expect(
      spawnSync(process.execPath, [program, home, 'list'], { env: process.env, encoding: 'utf8' }).stderr,
    ).toContain('cluster.json is corrupted (truncated file)');
    expect(names(home)).toEqual([]);
  });

  it('explains how to handle a file from a newer version, and does not modify it', () => {
    const home = newHome();
    const text = '{"cka-lab":99,"version":"7.0.0","seal":"x"}\nnobody knows';
    writeFileSync(join(home, 'cluster.json'), text);
    const { stderr } = spawnSync(process.execPath, [program, home, 'add', 'a'], {
      env: process.env,
      encoding: 'utf8',
    });
    expect(stderr).toContain(
      `${home}/cluster.json was saved by a newer version of cka-lab (7.0.0). Upgrade cka-lab, or set CKA_LAB_HOME to another directory`,
    );
    expect(readFileSync(join(home, 'cluster.json'), 'utf8')).toBe(text);
  });

  it('takes over a stale lock', { tags: ['nightly'] }, () => {
    const home = newHome();
    const left = (part: object): string => JSON.stringify({ ...currentOwner(), ...part });
    // Locks from a dead process, a reused PID, before the last boot, and a write truncated by a power failure.
    for (const lock of [
      left({ pid: 2 ** 22 + 1 }),
      left({ started: '1' }),
      left({ started: '', at: 1 }),
      left({ started: 'second 1' }),
      '',
      '{"tok',
      'null',
    ]) {
      writeFileSync(join(home, 'lock'), lock);
      expect(names(home)).toEqual([]);
      expect(readdirSync(home).filter((name) => name.startsWith('lock'))).toEqual([]);
    }
  });

  it("fails immediately if the lock's directory is gone", () => {
    const home = newHome();
    const lock = new FileLock(home);
    rmSync(home, { recursive: true });
    expect(() => lock.acquire()).toThrow(`${join(home, 'lock')}`);
  });
});

describe('home', () => {
  it.each([
    [{ CKA_LAB_HOME: '/x' }, 'linux', '/x'],
    [{}, 'linux', '/home/anna/.local/share/cka-lab'],
    [{ XDG_DATA_HOME: '/data' }, 'linux', '/data/cka-lab'],
    [{ XDG_DATA_HOME: 'data' }, 'linux', '/home/anna/.local/share/cka-lab'],
    [{}, 'darwin', '/home/anna/Library/Application Support/cka-lab'],
  ] as const)('%j on %s is %s', (given, platform, path) => {
    expect(labHome(given, platform, '/home/anna')).toBe(path);
  });
});

it.each([
  ['', 'that of the account'],
  ['work', 'that of the account'],
  ['/home/anna', '/home/anna'],
])('with HOME=%s the home is %s', (home, said) => {
  vi.stubEnv('HOME', home);
  expect(userHomeDirectory()).toBe(said.startsWith('/') ? said : userInfo().homedir);
  vi.unstubAllEnvs();
});

// Needs root to change file ownership.
it.runIf(process.getuid?.() === 0)("suggests chown only for files that sudo left in the user's directory", () => {
  const home = newHome();
  ensureDirectory(join(home, 'data', 'lab'));
  chownSync(home, 12345, 12345);
  vi.spyOn(process, 'getuid').mockReturnValue(12345);
  const said = (path: string): string =>
    (toDiskError(Object.assign(new Error(), { code: 'EACCES', syscall: 'open', path })) as Error).message;
  expect(said(join(home, 'data', 'lab', 'lock'))).toContain(`\`sudo chown -R "$(id -un)" ${home}/data\``);
  expect(said('/usr/cka-lab')).toBe(
    'permission denied: /usr/cka-lab. Check its permissions, or set CKA_LAB_HOME to another directory',
  );
  vi.restoreAllMocks();
});

it('the checksum detects a change to any byte', () => {
  const bytes = Buffer.from('a cluster in one file.');
  for (let i = 0; i < bytes.length; i++) {
    const changed = Buffer.from(bytes);
    changed[i] = (changed[i] as number) ^ 4;
    expect(checksum(changed)).not.toBe(checksum(bytes));
  }
  expect(checksum(bytes.subarray(0, -1))).not.toBe(checksum(bytes));
  expect(checksum(Buffer.concat([Buffer.from('x'), bytes]).subarray(1))).toBe(checksum(bytes));
});
