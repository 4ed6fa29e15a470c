// Tests the session format, the comparison, and the recorder with mocks of kubectl and ssh that contact nothing.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { maskNodeOutput } from './mask.ts';
import { matchesRecording } from './match.ts';
import { formatSession, parseSession, type RunStep, splitLines } from './session.ts';

it('reads back output that looks like the syntax of a session', () => {
  const stdout = ['> a', '$ b', '2>', '=> 1', '+3s', '# c', '\\', '~', '-- d --', 'root@node01:~# e', ''];
  const step: RunStep = { kind: 'run', host: 'node01', command: 'a\nb', stdout, stderr: ['', 'f'], status: 3 };
  const session = { steps: [step], files: { 'a.yaml': '# g\n' } };
  expect(parseSession(formatSession(session))).toEqual(session);
});

it.each([
  ['a\nb', 'b\na', false],
  ['a\nb\n=> ~ order', 'b\na', true],
  ['a\nb\n=> ~ order', 'b\nb', false],
  ['~\na.', 'b\nc\na.', true],
  ['~\na.', 'ab', false],
  ['~\na', 'a\nb', false],
  ['a\n=> 1', 'a', false],
  ['a\n2> b', 'a', false],
])('the recording %j matches the output %j: %s', (recorded, output, matches) => {
  const actual = { stdout: splitLines(output), stderr: [], status: 0 };
  const [step] = parseSession(`$ command\n${recorded}`).steps;
  expect(step?.kind === 'run' && matchesRecording(step, actual, maskNodeOutput)).toBe(matches);
});

function record(session: string, ...flags: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'record-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const files = {
    kubectl: `#!/bin/bash\nif [ $1 = config ]; then cat "\${5#*=}"; else echo '{"gitVersion": "v1.37.0"}'; fi`,
    ssh: '#!/bin/bash\necho "$(cat "$2") $5 $6"',
    given: 'given\n',
    ambient: 'ambient\n',
    'in.session': session,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text, { mode: 0o755 });
  const program = [createRequire(import.meta.url).resolve('tsx/cli'), join(import.meta.dirname, 'record.ts')];
  const { status, stderr } = spawnSync(process.execPath, [...program, ...flags, 'in.session', 'out.session'], {
    cwd,
    env: { PATH: `${cwd}:${process.env.PATH}`, KUBECONFIG: join(cwd, 'ambient'), NODE_NO_WARNINGS: '1' },
    encoding: 'utf8',
  });
  const read = (name: string) => (existsSync(join(cwd, name)) ? readFileSync(join(cwd, name), 'utf8') : undefined);
  return { status, stderr, output: read('out.session'), kubeconfig: read('given') };
}

describe.skipIf(process.platform === 'win32')('npm run record', () => {
  it('records with a copy of the given kubeconfig', () => {
    const edit = '$ cat $KUBECONFIG; tee $KUBECONFIG < a >&2; false';
    const unchanged = '$ seq 3\n~\n3\n-- a --\ntext\n';
    const session = `# kubernetes: v1.36.2\n${edit}\nold\nroot@node01:~# uptime\n${unchanged}`;
    expect(record(session, '--kubeconfig=given', '--ssh-config=given')).toEqual({
      status: 0,
      stderr: '',
      output: `# kubernetes: v1.37.0\n${edit}\ngiven\n2> text\n=> 1\nroot@node01:~# uptime\ngiven root@node01 uptime\n${unchanged}`,
      kubeconfig: 'given\n',
    });
  });

  it.each([
    ['Usage: npm run record -- --kubeconfig FILE', '$ true', []],
    ['missing is not a file.', '$ true', ['--kubeconfig=missing']],
    ['--ssh-config is required.', 'root@node01:~# true', ['--kubeconfig=given']],
  ])('refuses with "%s"', (message, session, flags) => {
    const stderr = expect.stringContaining(message);
    expect(record(session, ...flags)).toMatchObject({ status: 2, stderr, output: undefined });
  });
});
