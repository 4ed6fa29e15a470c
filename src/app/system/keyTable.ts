// The table of keys. Each letter and function key has one meaning on all screens, and an action names that meaning.

interface KeyBinding {
  /** Follows Ctrl-G, or works alone on a screen without typing. */
  letter: string;
  /** Works on every screen without the menu. */
  key?: string;
  /** Further letters, which no menu or help lists. */
  unlisted?: readonly string[];
}

const bindings = {
  help: { letter: '?', key: 'f1' },
  grade: { letter: 'c', key: 'f2' },
  hint: { letter: 'h', key: 'f3', unlisted: ['y'] },
  solution: { letter: 's', key: 'f4' },
  previous: { letter: 'p', key: 'f5' },
  back: { letter: 'b', key: 'f6' },
  next: { letter: 'n', key: 'f7' },
  docs: { letter: 'o', key: 'f8' },
  live: { letter: 'v', key: 'f9', unlisted: ['j'] },
  quit: { letter: 'q', key: 'f10' },
  result: { letter: 'd', unlisted: ['u'] },
  search: { letter: '/' },
  zoom: { letter: 'z' },
  restart: { letter: 'r' },
  skip: { letter: 'k' },
  finish: { letter: 'x' },
  flag: { letter: 'f' },
  answered: { letter: 'a' },
  notes: { letter: 'e' },
  newTerminal: { letter: 't' },
  closeTerminal: { letter: 'w' },
  settings: { letter: 'g' },
  mouse: { letter: 'm' },
  placeholders: { letter: 'l' },
  insert: { letter: 'i', key: 'shift-tab' },
  insertPrevious: { letter: ',', key: 'alt-,' },
  wholeTask: { letter: '.', key: 'ctrl-t' },
  dispute: { letter: '!' },
  pause: { letter: '=' },
  save: { letter: '>' },
  more: { letter: '+' },
  less: { letter: '-' },
} satisfies Record<string, KeyBinding>;

export type KeyMeaning = keyof typeof bindings;

export const keyTable: Readonly<Record<KeyMeaning, KeyBinding>> = bindings;
