// Runs the built app in a real pseudo-terminal, until the end of the test.
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Terminal as ScreenType } from '@xterm/headless';
import { onTestFinished } from 'vitest';
import { node, programs } from '../../shipped/package.ts';

const require = createRequire(import.meta.url);

/** node-pty is unavailable on some platforms. */
function tryLoadPty(): typeof import('@lydell/node-pty') | undefined {
  try {
    return require('@lydell/node-pty');
  } catch (error) {
    console.warn(`The terminal tests are skipped, because node-pty does not load: ${error}`);
    return undefined;
  }
}

export const pty = tryLoadPty();
const { Terminal: ScreenOf } = require('@xterm/headless') as { Terminal: typeof ScreenType };

/** Starts the app. `home` is first on the PATH, so tests can install editors there. */
export function start(
  columns = 100,
  rows = 30,
  home = mkdtempSync(join(tmpdir(), 'pty-')),
  args: string[] = [],
  variables: Record<string, string> = {},
) {
  const child = (pty as NonNullable<typeof pty>).spawn(node, [programs['cka-lab'], ...args], {
    cols: columns,
    rows,
    cwd: home,
    env: {
      ...(process.env as Record<string, string>),
      CKA_LAB_HOME: join(home, 'lab'),
      TERM: 'xterm-256color',
      LC_ALL: 'C.UTF-8',
      PATH: `${home}:${process.env.PATH}`,
      ...variables,
    },
  });
  const screen = new ScreenOf({ cols: columns, rows, allowProposedApi: true });
  let exit: number | undefined;
  child.onData((data) => screen.write(data));
  child.onExit(({ exitCode }) => {
    exit = exitCode;
  });
  // These run in reverse order. The app that was started last may still be writing to a home that an earlier one shares.
  onTestFinished(async () => {
    if (exit === undefined) child.kill('SIGKILL');
    await until(() => exit !== undefined, 'the end');
    // The background process of a killed app takes a moment to notice.
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  });
  const seen = (): string => {
    const { active } = screen.buffer;
    return Array.from(
      { length: screen.rows },
      (_, y) => active.getLine(active.baseY + y)?.translateToString(true) ?? '',
    ).join('\n');
  };
  const until = async (condition: () => boolean, what: string): Promise<void> => {
    for (const end = Date.now() + 60_000; !condition();) {
      if (Date.now() > end) throw new Error(`never came: ${what}\n${seen()}`);
      await new Promise((done) => setTimeout(done, 20));
    }
  };
  return {
    child,
    home,
    screen,
    seen,
    see: (text: string | RegExp) =>
      until(() => (typeof text === 'string' ? seen().includes(text) : text.test(seen())), String(text)),
    until,
    isAlternate: () => screen.buffer.active.type === 'alternate',
    exit: async () => {
      await until(() => exit !== undefined, 'the end');
      return exit;
    },
  };
}
