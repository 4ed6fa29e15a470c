// Pages text with the real `less` on the user's computer.

import { spawnSync } from 'node:child_process';
import type { PagerWait } from '#linux/shell/index.ts';
import type { ProcessEnvironment } from '../editor/userEditor.ts';
import { findOnPath, withAbsolutePath } from '../system/programs.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';

const hasOption = ({ args }: PagerWait, option: string): boolean =>
  args.some((arg) => new RegExp(`^-\\w*${option}`).test(arg));

/** Options that only change how text is shown. The others can name real files or run commands, and are dropped. */
const displayOption =
  /^(?:-[aBcCeEFgGiIJKmMnNqQrRsSuUwWX~]+|-[xz]?\d+|\+(?:\d+g?|[gGF]|[/?][ -~]*)|--(?:chop-long-lines|ignore-case|LINE-NUMBERS|no-init|RAW-CONTROL-CHARS))$/;

/** Truncates a long line and marks the cut, as `less -S` does. */
const truncateLine = (line: string, columns: number): string =>
  line.length > columns ? `${line.slice(0, columns - 1)}\x1b[7m>\x1b[27m` : line;

const rowsOf = (line: string, columns: number): number => Math.max(1, Math.ceil(line.length / columns));

/** Resolves to false if less is unavailable. The text is piped to its stdin, and it reads keys from the terminal. */
export async function showInPager(wait: PagerWait, window: TerminalWindow, env: ProcessEnvironment): Promise<boolean> {
  const less = findOnPath('less', env);
  if (less === undefined) return false;
  const lines = wait.text.split('\n').map((line) => (hasOption(wait, 'S') ? truncateLine(line, window.columns) : line));
  // With -F, text that fits on the screen is printed without paging.
  if (hasOption(wait, 'F') && lines.reduce((rows, line) => rows + rowsOf(line, window.columns), 0) <= window.rows) {
    window.write(lines.join('\n'));
    return true;
  }
  // Drop -F: less gets the whole window, where the text may fit, and would exit before the user could read it.
  const args = wait.args.map((arg) => arg.replace(/^(-\w*)F/, '$1')).filter((arg) => displayOption.test(arg));
  const { error } = await window.handOver(() =>
    spawnSync(less, args, {
      input: wait.text,
      stdio: ['pipe', 'inherit', 'inherit'],
      env: { ...withAbsolutePath(env), LESSSECURE: '1' },
    }),
  );
  return error === undefined;
}
