// Copies text to the clipboard of the computer that displays the terminal.

import { spawnSync } from 'node:child_process';
import { findOnPath, withAbsolutePath } from './programs.ts';
import { detectTerminalProgram, type TerminalEnvironment, type TerminalProgram } from './terminalProgram.ts';

/** `sent` means that only the terminal has the text, and that it may ignore it. */
export type CopyOutcome = 'copied' | 'sent' | 'failed';

/** Whether a terminal accepts OSC 52 with its default settings. */
const acceptsSequence: Readonly<Partial<Record<TerminalProgram, boolean>>> = {
  'windows-terminal': true,
  kitty: true,
  alacritty: true,
  vte: false,
  xterm: false,
};

/** The commands that can reach the user's desktop. Each reads the text from its standard input. */
function listClipboardCommands(platform: NodeJS.Platform, env: TerminalEnvironment): string[][] {
  if (platform === 'darwin') return env.SSH_CONNECTION || env.SSH_TTY ? [] : [['pbcopy']];
  if (platform === 'win32') return [];

  const x11 = [
    ['xclip', '-selection', 'clipboard'],
    ['xsel', '--clipboard', '--input'],
  ];
  return [...(env.WAYLAND_DISPLAY ? [['wl-copy']] : []), ...(env.DISPLAY ? x11 : [])];
}

function runClipboardCommand([name = '', ...args]: readonly string[], text: string, env: TerminalEnvironment): boolean {
  const program = findOnPath(name, env);
  if (!program) return false;

  const { status } = spawnSync(program, args, {
    input: text,
    // The program stays in the background to serve the text, and would keep a pipe for its output open.
    stdio: ['pipe', 'ignore', 'ignore'],
    // pbcopy takes the encoding of its input from the locale.
    env: { ...withAbsolutePath(env), ...(name === 'pbcopy' && { LC_ALL: 'en_US.UTF-8' }) },
    timeout: 2000,
  });
  return status === 0;
}

/** Sends OSC 52. Many terminals ignore it, so the text also goes to the desktop's clipboard program. */
export function copyToClipboard(
  text: string,
  {
    platform,
    env,
    stdout,
  }: Pick<NodeJS.Process, 'platform' | 'env'> & { stdout: { write(text: string): void } } = process,
): CopyOutcome {
  stdout.write(`\x1b]52;c;${Buffer.from(text).toString('base64')}\x07`);
  if (listClipboardCommands(platform, env).some((command) => runClipboardCommand(command, text, env))) return 'copied';

  // GNU screen drops the sequence, and so does tmux unless it is configured.
  const program = detectTerminalProgram(env);
  const isAccepted = env.STY ? false : program && acceptsSequence[program];
  if (isAccepted === false) return 'failed';
  return isAccepted && !env.TMUX ? 'copied' : 'sent';
}
