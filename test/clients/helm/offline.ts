// Test helper that runs helm without a cluster, in a directory of files, and captures its output.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createRealFileSystem } from '#app/run/files.ts';
import { run } from '#clients/helm/index.ts';

export interface OfflineHelmResult {
  stdout: string;
  stderr: string;
  status: number;
}

const wordsOf = (line: string): string[] =>
  [...line.matchAll(/(?:'([^']*)'|[^\s'])+/g)].map(([word]) => word.replaceAll("'", ''));

/** Runs the commands of a line in sequence, in a new directory that contains these files. */
export function runHelmOffline(line: string, files: Readonly<Record<string, string>>): OfflineHelmResult {
  const folder = mkdtempSync(join(tmpdir(), 'charts-'));
  const screen: OfflineHelmResult = { stdout: '', stderr: '', status: 0 };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const environment = {
    stdout: (text: string): void => {
      screen.stdout += text;
    },
    stderr: (text: string): void => {
      screen.stderr += text;
    },
    files: createRealFileSystem(folder),
    env: {},
    cwd: folder,
    home: join(folder, 'home'),
    user: 'ada',
    terminal: false,
    connect: () => undefined,
    now: () => Date.parse('2026-11-21T01:00:00Z'),
  };
  try {
    for (const command of line.split(' && ')) {
      const program = run(wordsOf(command).slice(1), environment);
      let step = program.next();
      while (!step.done) step = program.next('');
      screen.status = step.value;
      if (screen.status !== 0) break;
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  const named = (text: string): string => text.replaceAll(folder, '<folder>');
  return { ...screen, stdout: named(screen.stdout), stderr: named(screen.stderr) };
}
