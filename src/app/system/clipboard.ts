// Copies text to the clipboard of the computer that displays the terminal.

import { spawnSync } from 'node:child_process';
import { withAbsolutePath } from './programs.ts';

/** Sends OSC 52. Terminal.app ignores it, so on macOS the text also goes to pbcopy, unless the user is logged in by SSH. */
export function copyToClipboard(
  text: string,
  {
    platform,
    env,
    stdout,
  }: Pick<NodeJS.Process, 'platform' | 'env'> & { stdout: { write(text: string): void } } = process,
): void {
  stdout.write(`\x1b]52;c;${Buffer.from(text).toString('base64')}\x07`);
  if (platform !== 'darwin' || env.SSH_CONNECTION || env.SSH_TTY) return;
  // pbcopy takes the encoding of its input from the locale.
  spawnSync('pbcopy', { input: text, env: { ...withAbsolutePath(env), LC_ALL: 'en_US.UTF-8' }, timeout: 5000 });
}
