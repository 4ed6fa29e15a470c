// Tests the user's real editor on a simulated host: its writes and shell commands apply to that host.
import { chmodSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { InteractiveShell } from '#app/shell/terminal.ts';
import { newTerminal } from '#practice/session/index.ts';
// The editor's shell is the built program.
import '../../shipped/package.ts';

const folder = mkdtempSync(join(tmpdir(), 'editing-'));
const before = process.env.TMPDIR;
let shell: InteractiveShell;

beforeAll(() => {
  process.env.TMPDIR = folder;
  shell = new InteractiveShell(openLab(join(folder, 'lab'), 'plain'), newTerminal(), () => {}, {
    PATH: `${folder}:/usr/bin:/bin`,
  });
});
afterAll(() => {
  shell.close();
  if (before === undefined) delete process.env.TMPDIR;
  else process.env.TMPDIR = before;
  rmSync(folder, { recursive: true, force: true });
});

/** Installs a script as a fake vi. */
function installFakeEditor(script: string): void {
  writeFileSync(join(folder, 'vi'), `#!/bin/sh\n[ "$1" = --version ] && exit\nexec 2>&1\n${script}\n`);
  chmodSync(join(folder, 'vi'), 0o755);
}

async function type(line: string): Promise<string> {
  let text = '';
  const write = (more: string) => (text += more);
  await shell.run(line, { columns: 80, rows: 24, write, handOver: async (work) => work(), edit: async () => undefined })
    .done;
  return text;
}

it.skipIf(process.platform === 'win32')('syncs back other files that the editor created or deleted', async () => {
  installFakeEditor('echo more >> "$1"; echo beside > other; mkdir -p deep; echo x > deep/er; rm gone');
  expect(await type('echo one > x; touch gone; vi x; cat x other deep/er; ls')).toBe(
    'one\nmore\nbeside\nx\ndeep  other  x\n',
  );
  expect(readdirSync(folder).filter((name) => name.startsWith('cka-lab-files'))).toEqual([]);
});

it.skipIf(process.platform === 'win32')('preserves a write that the host rejects', async () => {
  installFakeEditor('chmod u+w "$1"; echo mine >> "$1"');
  expect(await type('vi /etc/hostname; tail -1 /tmp/hostname; grep -c mine /etc/hostname')).toBe(
    'vi: /etc/hostname: Permission denied (your changes were saved to /tmp/hostname)\nmine\n0\n',
  );
});

it.skipIf(process.platform === 'win32')(
  "the editor's shell runs on the host, and each sees the other's writes",
  { tags: ['nightly'] },
  async () => {
    installFakeEditor(
      'echo saved > "$1"; "$SHELL" -c "hostname; whoami; cat x > copy; kubectl get ns default -o name; echo \\$do" > out; cat copy >> out',
    );
    expect(await type('export do=--dry-run=client; cd /tmp; vi x; cat out')).toBe(
      'base\ncandidate\nnamespace/default\n--dry-run=client\nsaved\n',
    );
  },
);

it.skipIf(process.platform === 'win32')('Ctrl-Z suspends the editor as a job and syncs its saved changes', async () => {
  installFakeEditor('echo first > "$1"; kill -STOP $$; echo second >> "$1"');
  expect(await type('cd; vi job')).toBe('[1]+  Stopped                 vi job\n');
  expect(await type('cat job')).toBe('first\n');
  expect(await type('fg; cat job')).toBe('vi job\nfirst\nsecond\n');
});
