// Decides how a key is named in the user's terminal. If the terminal keeps a key for itself, the name is that of another
// key with the same effect. The footer, the help and the sentences in locales/ all take their names from here.
import { type KeyMeaning, keyTable } from './keyTable.ts';
import { detectTerminalProgram, type TerminalProgram } from './terminalProgram.ts';

/** With their default settings. Of the terminals that use VTE, only xfce4-terminal keeps F1. */
const keptKeys: Readonly<Partial<Record<TerminalProgram, readonly string[]>>> = {
  vscode: ['ctrl-g', 'ctrl-e', 'ctrl-k', 'f1', 'f3', 'f5', 'f6'],
  vte: ['f1', 'f10'],
};

export function reachesApp(key: string): boolean {
  const program = detectTerminalProgram();
  return !(program && keptKeys[program]?.includes(key));
}

const keyLabels: Readonly<Record<string, string>> = {
  ' ': 'Space',
  escape: 'Esc',
  pageup: 'PgUp',
  pagedown: 'PgDn',
  up: '↑',
  down: '↓',
  left: '←',
  right: '→',
};

/** Formats a key name for display: `ctrl-pageup` is `Ctrl-PgUp`. */
export const formatKey = (key: string): string =>
  key.length === 1
    ? (keyLabels[key] ?? key)
    : key
        .split('-')
        .map((part) => keyLabels[part] ?? part.charAt(0).toUpperCase() + part.slice(1))
        .join('-');

/** The form for the footer and the titles of panels: `Ctrl-G f` is `^G f`. */
export const shortenKeyName = (name: string): string => name.replace(/^Ctrl-(?=.(?: |$))/, '^');

export const nameMenuKey = (): string => (reachesApp('ctrl-g') ? 'Ctrl-G' : 'Ctrl-Alt-G');

/** Only VS Code lets Alt with a digit through in every case, and on macOS, that key types a character. */
const hasAltDigits = (): boolean => detectTerminalProgram() === 'vscode' && process.platform !== 'darwin';

/** Names keys that have this meaning on every screen: its own key, that key's digit with Alt, or the menu and its letter. */
export function nameKeyFor(meaning: KeyMeaning): string {
  const { key, letter } = keyTable[meaning];
  if (key !== undefined && reachesApp(key)) return formatKey(key);

  const [, digit] = /^f(\d)$/.exec(key ?? '') ?? [];
  return digit && hasAltDigits() ? `Alt-${digit}` : `${nameMenuKey()} ${letter}`;
}

/** The placeholders that every message can use. The keys of vim have no alternative, so it gets a command. */
export const listKeyNames = (): Record<string, string> => ({
  menuKey: nameMenuKey(),
  helpKey: nameKeyFor('help'),
  hintKey: nameKeyFor('hint'),
  backKey: nameKeyFor('back'),
  vimTaskKey: reachesApp('f1') ? 'F1' : ':Task',
});
