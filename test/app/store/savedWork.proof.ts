// Work that was saved stays saved: editor writes, two windows, a moved lab home, and a disk that cannot be written.
import fs, { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { LowSync } from 'lowdb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type LabLease, openLab, resetCluster } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { FileMirror } from '#app/editor/mirror.ts';
import { MirrorNames } from '#app/editor/names.ts';
import { writeSession } from '#app/editor/session.ts';
import { performWait } from '#app/run/drive.ts';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { ProgressFile } from '#app/store/progress.ts';
import { SaveFile } from '#app/store/saveFile.ts';
import { HostFiles } from '#linux/shell/index.ts';
import { Session } from '#practice/session/index.ts';
import { TerminalFixture } from '../shell/terminalFixture.ts';
import { setSaveFormat } from './savedData.ts';

/** Writes to a path that matches `pattern` fail with `code`. */
const disk = { pattern: undefined as RegExp | undefined, code: 'ENOSPC' };

beforeEach(() => {
  const { writeFileSync: write, openSync: open } = fs;
  const check = (path: unknown): void => {
    if (disk.pattern?.test(String(path)))
      throw Object.assign(new Error(disk.code), { code: disk.code, syscall: 'write', path });
  };
  vi.spyOn(fs, 'writeFileSync').mockImplementation((...args) => {
    check(args[0]);
    write(...args);
  });
  vi.spyOn(fs, 'openSync').mockImplementation((...args) => {
    if (args[1] === 'w') check(args[0]);
    return open(...args);
  });
  syncBuiltinESMExports();
});

afterEach(() => {
  Object.assign(disk, { pattern: undefined, code: 'ENOSPC' });
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

const patiently = { timeout: 30_000 };
const replacedMessage = 'The connection was closed because another command replaced the cluster.';
const baseFiles = ({ cluster }: LabLease): HostFiles =>
  new HostFiles(
    cluster.state.base,
    { name: 'candidate', groups: ['candidate'], home: '/home/candidate' },
    () => cluster.now,
  );

/** Creates the mirror of an editor whose process was killed after it wrote these files. */
function leaveMirror(terminal: TerminalFixture, written: Readonly<Record<string, string>>): FileMirror {
  const lease = terminal.openLease();
  return withLease(lease, () => {
    const mirror = FileMirror.create(baseFiles(lease), '/home/candidate', []);
    writeSession(mirror.directory, {
      lab: terminal.home,
      clusterId: lease.clusterId,
      host: 'base',
      user: 'candidate',
      env: {},
    });
    for (const [path, text] of Object.entries(written)) writeFileSync(mirror.path(path), text);
    return mirror;
  });
}

describe.skipIf(process.platform === 'win32')('editors', () => {
  it('syncs each write while the editor is open, and shows it the changes of other windows', {
    tags: ['nightly'],
  }, async () => {
    const terminal = new TerminalFixture();
    terminal.install('vi', 'echo first > "$1"; until [ -f other ]; do sleep 0.05; done; cat other >> "$1"');
    const line = terminal.start('vi x; cat x other');
    await expect.poll(() => terminal.script('cat x'), patiently).toBe('first\n');
    await terminal.script('echo second > other');
    expect(await line.done).toBe('first\nsecond\nsecond\n');
    expect(terminal.temporaryFiles).toEqual([]);
  });

  it('syncs when the terminal closes', async () => {
    const terminal = new TerminalFixture();
    terminal.install('vi', 'touch "$OUT/started"; hold');
    const line = terminal.start('vi x');
    await expect.poll(() => existsSync(join(terminal.folder, 'started')), patiently).toBe(true);
    writeFileSync(
      join(terminal.folder, 'tmp', terminal.temporaryFiles[0] as string, 'root/home/candidate/x'),
      'last\n',
    );
    terminal.shell.close();
    await line.done;
    expect(await terminal.script('cat x')).toBe('last\n');
    expect(terminal.temporaryFiles).toEqual([]);
  });

  it('syncs before grading', () => {
    const terminal = new TerminalFixture();
    leaveMirror(terminal, { '/home/candidate/answer': 'web\n' });
    expect(
      createDiskSessionStore(terminal.home, terminal.openLease()).withCluster(
        ({ state }) => state.base.files['/home/candidate/answer']?.text,
      ),
    ).toBe('web\n');
  });

  it.each([/\/lab\/cluster\./, /\/lab\//])(
    'keeps the copy when %s cannot be written, and saves it later',
    async (pattern) => {
      const terminal = new TerminalFixture();
      terminal.install('vi', 'hold; echo text > "$1"');
      const line = terminal.start('vi x');
      disk.pattern = pattern;
      terminal.release();
      expect((await line.done).replace(/lab\/(?:lock|cluster\.json)/, 'FILE')).toBe(
        `vi: the disk is full: could not write DIR/FILE. The file was not changed. Free some space and try again
vi: Your copy of /home/candidate/x is in DIR/tmp/cka-lab-files-X/root/home/candidate/x on your computer.\n`,
      );
      disk.pattern = undefined;
      expect(terminal.openShell().screen).toBe(
        'An earlier editing session on base did not finish.\nRecovered /home/candidate/x.\n',
      );
      expect(await terminal.script('cat x')).toBe('text\n');
      expect(terminal.temporaryFiles).toEqual([]);
    },
  );

  it('recovers a leftover mirror without overwriting newer files, and keeps a modified swap file', async () => {
    const terminal = new TerminalFixture();
    const mirror = leaveMirror(terminal, { '/home/candidate/a': 'old\n', '/home/candidate/b': 'recovered\n' });
    writeFileSync(join(mirror.directory, 'b.swp'), 'U'.repeat(1024));
    await terminal.script('echo new > a');
    expect(terminal.normalize(terminal.openShell().screen)).toBe(`An earlier editing session on base did not finish.
Recovered /home/candidate/b.
/home/candidate/a: The file has changed on the host (your changes were saved to /tmp/a)
Vim had unsaved changes. To recover them, run this on your computer and save with :w FILE: vim -r 'DIR/tmp/cka-lab-unsaved-X/b.swp'\n`);
    expect(await terminal.script('cat a b /tmp/a')).toBe('new\nrecovered\nold\n');
    expect(terminal.openShell().screen).toBe('');
  });

  it('never writes to a cluster that another window has replaced', { tags: ['nightly'] }, async () => {
    const terminal = new TerminalFixture();
    terminal.install('vi', 'hold; echo text > "$1"');
    const line = terminal.start('vi x; touch after');
    resetCluster(terminal.openLease(), 'plain');
    terminal.release();
    expect(await line.done).toBe(`vi: Your changes were not saved because the cluster was replaced in another window.
vi: Your copy of /home/candidate/x is in DIR/tmp/cka-lab-unsaved-X/root/home/candidate/x on your computer.\ncka-lab: ${replacedMessage}\n`);
    expect(
      readFileSync(join(terminal.folder, 'tmp', terminal.temporaryFiles[0] as string, 'root/home/candidate/x'), 'utf8'),
    ).toBe('text\n');
    expect(await terminal.script('ls')).toBe('');
  });

  it('keeps files apart whose names differ only in case or are invalid on Windows', async () => {
    const terminal = new TerminalFixture();
    await terminal.type('echo upper > Pod.yaml; echo lower > pod.yaml; echo db > etcd-10:30.db');
    const lease = terminal.openLease();
    withLease(lease, () => {
      const mirror = FileMirror.create(baseFiles(lease), '/home/candidate', ['/home/candidate/pod.yaml'], {
        rules: {
          ignoresCase: true,
          isWindows: true,
        },
      });
      const directory = mirror.path('/home/candidate');
      expect(readdirSync(directory).filter((name) => !name.startsWith('.'))).toEqual([
        'Pod~2.yaml',
        'etcd-10%3A30.db',
        'pod.yaml',
      ]);
      for (const name of ['Pod~2.yaml', 'etcd-10%3A30.db']) writeFileSync(join(directory, name), 'edited\n');
      expect(mirror.sync(baseFiles(lease), 'paused', () => {})).toEqual([]);
    });
    expect(await terminal.type('ls; cat Pod.yaml pod.yaml etcd-10:30.db')).toBe(
      'Pod.yaml  etcd-10:30.db  pod.yaml\nedited\nlower\nedited\n',
    );
  });
});

it.each([
  ['/a/..\\..\\b', '/a/..%5C..%5Cb'],
  ['/a/../b', '/a/%2E%2E/b'],
  ['/nul.txt', '/%6Eul.txt'],
  ['/name.', '/name%2E'],
])('mirrors %s on Windows as %s', (hostPath, mirrorPath) => {
  const names = new MirrorNames({ ignoresCase: true, isWindows: true });
  expect(names.toMirror(hostPath)).toBe(mirrorPath);
  expect(names.toHost(mirrorPath)).toBe(hostPath);
});

describe('a cluster that is replaced in another window', () => {
  it('ends a watch in the terminal, which then neither runs commands nor saves its state', async () => {
    const terminal = new TerminalFixture();
    const line = terminal.start('kubectl get svc -w -o name');
    await expect.poll(line.output, patiently).toBe('service/kubernetes\n');
    expect(terminal.shell.isReplaced).toBe(false);
    resetCluster(terminal.openLease(), 'plain');
    terminal.keptStates.length = 0;
    expect(await line.done).toBe(`service/kubernetes\ncka-lab: ${replacedMessage}\n`);
    expect(await terminal.type('touch x')).toBe(`cka-lab: ${replacedMessage}\n`);
    expect([terminal.shell.isReplaced, terminal.shell.hasExited]).toEqual([true, true]);
    terminal.shell.close('screen');
    expect(terminal.keptStates).toEqual([]);
  });

  it('ends a command of the built-in kubectl that is waiting', () => {
    const terminal = new TerminalFixture();
    const lease = terminal.openLease();
    lease.resume();
    lease.whenSaved = () => resetCluster(terminal.openLease(), 'plain');
    expect(() => performWait({ for: 'change' }, lease)).toThrow(replacedMessage);
    lease.abandon();
  });
});

describe('a lab home that is moved during an exam', () => {
  it.each([
    ['this version', undefined],
    ['an older version', '/old/home/shelf/exam/01'],
    ['an older version on Windows', 'C:\\old\\shelf\\exam\\01'],
  ])('saved by %s keeps the cluster as it was at the end', (_, oldFolder) => {
    const terminal = new TerminalFixture();
    const store = createDiskSessionStore(terminal.home, terminal.openLease());
    store.enter(store.createCluster('plain'), { at: Date.now(), name: 'exam/01' });
    const file = new SaveFile(terminal.home, 'cluster');
    const [note = '', ...lines] = file.read()?.lines ?? [];
    expect(JSON.parse(note).end.folder).toBe('shelf/exam/01');
    if (oldFolder) {
      file.write([note.replace('"shelf/exam/01"', JSON.stringify(oldFolder)), ...lines]);
      setSaveFormat(file.path, 13);
    }
    const moved = join(terminal.folder, 'moved');
    renameSync(terminal.home, moved);
    const after = createDiskSessionStore(moved, openLab(moved, 'plain'));
    after.withCluster(() => {});
    expect(after.loadSuspended('exam/01')?.profile).toBe('plain');
  });
});

describe('a lab home that cannot be written', () => {
  it.each([
    [
      'ENOSPC',
      /\/lab\//,
      'the disk is full: could not write DIR/lab/lock. The file was not changed. Free some space and try again',
    ],
    [
      'ENOSPC',
      /\/lab\/cluster\./,
      'the disk is full: could not write DIR/lab/cluster.json. The file was not changed. Free some space and try again',
    ],
    ['EROFS', /\/lab\//, 'DIR/lab/lock is on a read-only file system. Set CKA_LAB_HOME to a writable directory'],
  ])('allows reads and rejects changes (%s at %s)', async (code, pattern, message) => {
    const terminal = new TerminalFixture();
    await terminal.type('kubectl get ns');
    new ProgressFile(terminal.home).change((draft) => Object.assign(draft, { terminal: {} }));
    vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 3600_000);
    Object.assign(disk, { code, pattern });
    expect(new ProgressFile(terminal.home).read().terminal).toEqual({});
    expect(await terminal.type('kubectl get svc -o name')).toBe('service/kubernetes\n');
    expect(await terminal.type('kubectl create service clusterip web --tcp=80')).toBe(`cka-lab: ${message}\n`);
    disk.pattern = undefined;
    expect(await terminal.type('kubectl get svc -o name')).toBe('service/kubernetes\n');
  });

  it('opens an exam task on the next attempt if its cluster could not be saved', { tags: ['nightly'] }, () => {
    const terminal = new TerminalFixture();
    const store = createDiskSessionStore(terminal.home, terminal.openLease());
    const { exam } = new Session(store);
    exam.start('random', { seed: 3, tasks: 1, domain: ['storage'] });
    disk.pattern = /\/lab\//;
    expect(() => exam.open(1)).toThrow('the disk is full');
    disk.pattern = undefined;
    expect(exam.open(1).state).toBe('current');
    expect(exam.finish().tasks.map(({ opened }) => opened)).toEqual([true]);
  });
});

describe('progress', () => {
  it('is stored through lowdb, as a header line and one line of JSON', () => {
    const { home } = new TerminalFixture();
    const write = vi.spyOn(LowSync.prototype, 'write');
    new ProgressFile(home).change((draft) => Object.assign(draft, { terminal: { screen: 'ü' } }));
    expect(write).toHaveBeenCalledOnce();
    const lines = readFileSync(join(home, 'progress/progress.json'), 'utf8').split('\n');
    expect(lines.map((line) => JSON.parse(line))).toEqual([
      { 'cka-lab': 17, checksum: expect.any(Number), at: expect.any(Number) },
      new ProgressFile(home).read(),
    ]);
  });

  it('is read after it was saved with a byte order mark', () => {
    const { home } = new TerminalFixture();
    new ProgressFile(home).change((draft) => Object.assign(draft, { terminal: { screen: 'ü' } }));
    const path = join(home, 'progress/progress.json');
    writeFileSync(path, `\ufeff${readFileSync(path, 'utf8')}`);
    expect(new ProgressFile(home).read().terminal).toEqual({ screen: 'ü' });
  });
});
