// Compares the simulated shell with recorded output of bash 5.2 and the host tools.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Terminal } from './terminal.ts';

interface Recorded {
  files: Record<string, string>;
  kubectl?: string;
  cases: { line: string; stdout: string; stderr?: string; status: number }[];
}

const recorded = (name: string): Recorded => JSON.parse(readFileSync(join(import.meta.dirname, name), 'utf8'));

/** Matches commands that are not part of the shell. */
const externalCommand = /^openssl /;

/** Normalizes quote styles and the error prefix, in which real bash includes `-c`. */
const normalizeStderr = (text: string): string =>
  text
    .replace(/^(?:[^\s:]*\/)?(?:bash|sh): (?:-c: )?(?:line \d+: )?/gm, 'bash: ')
    .replace(/[‘’`]/g, "'")
    .replace(/^bash: '.*'\n/gm, '');

describe.each(['bash.json', 'tools.json'])('%s', (name) => {
  const { files, kubectl, cases } = recorded(name);
  it.each(cases.filter(({ line }) => !externalCommand.test(line)))(
    '$line',
    async ({ line, stdout, stderr, status }) => {
      const terminal = new Terminal(files);
      if (kubectl) terminal.host.files['/usr/local/bin/kubectl'] = { text: kubectl, mode: 0o755, owner: 'root' };
      const typed = await terminal.type(`bash -c '${line.replaceAll("'", "'\\''")}'`);
      expect({ stdout: typed.stdout, status: typed.status }).toEqual({ stdout, status });
      if (stderr !== undefined) expect(normalizeStderr(typed.stderr)).toBe(stderr);
    },
  );
});

it.each([
  'seq 1 100000000 | tail -1',
  'cat /dev/zero | wc -c',
  "awk 'BEGIN { while (1) i++ }'",
  'yes > /dev/null',
  'find / -exec true {} \\; ; while :; do :; done',
])('Ctrl-C interrupts %s', async (line) => {
  const { status } = await new Terminal({}).type(line, { interruptAfter: 2 });
  expect(status).toBe(130);
});

it('reports an expansion that exceeds its memory', async () => {
  const { stderr, status } = await new Terminal({}).type('echo {1..100000000}');
  expect({ stderr, status }).toEqual({
    stderr: 'bash: line 1: brace expansion: failed to allocate memory for 100000000 elements\n',
    status: 1,
  });
});

it('keeps the interactive prompt after a line that would crash a real shell', { tags: ['nightly'] }, async () => {
  const terminal = new Terminal({}, {}, true);
  const outputs: string[] = [];
  for (const line of ['f() { f; }; f', 'echo $?', 'x=a; while :; do x=$x$x; done', 'echo $? ${#x}']) {
    const { stdout, stderr } = await terminal.type(line);
    outputs.push(stdout + stderr);
  }
  expect(outputs.join('')).toBe(
    'Segmentation fault\n139\nbash: xrealloc: cannot allocate 33554432 bytes\n1 16777216\n',
  );
  expect(terminal.shell.ended).toBe(false);
});
