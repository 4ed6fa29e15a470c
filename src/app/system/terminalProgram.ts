// Recognizes the terminal program by the variables that it sets. SSH does not forward them.

export type TerminalEnvironment = Readonly<Record<string, string | undefined>>;

/** `vte` is GNOME Terminal, xfce4-terminal and the other programs that are built on that library. */
export type TerminalProgram = 'vscode' | 'windows-terminal' | 'kitty' | 'alacritty' | 'konsole' | 'vte' | 'xterm';

/** A terminal inherits the variables of the one that started it, so those that users start from others come first. */
const markers: readonly (readonly [TerminalProgram, (env: TerminalEnvironment) => unknown])[] = [
  ['vscode', (env) => env.TERM_PROGRAM === 'vscode'],
  ['kitty', (env) => env.KITTY_WINDOW_ID],
  ['alacritty', (env) => env.ALACRITTY_WINDOW_ID ?? env.ALACRITTY_SOCKET],
  ['xterm', (env) => env.XTERM_VERSION],
  ['konsole', (env) => env.KONSOLE_VERSION],
  ['vte', (env) => env.VTE_VERSION],
  ['windows-terminal', (env) => env.WT_SESSION],
];

export const detectTerminalProgram = (env: TerminalEnvironment = process.env): TerminalProgram | undefined =>
  markers.find(([, isMarked]) => isMarked(env))?.[0];
