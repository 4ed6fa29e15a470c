// A screen declares its actions once. The footer, the Ctrl-G menu, the help page and key handling derive from that list.
import type { MessageParams, Translations } from '#practice/i18n/index.ts';
import { type KeyMeaning, keyTable } from '../../system/keyTable.ts';
import type { KeyPress } from '../tty/keyboard.ts';
import type { SectionName } from './sections.ts';

export interface Action {
  /** Identifies the messages `actions.NAME.label` and, optionally, `actions.NAME.help` in locales/*.yaml. */
  name: string;
  /** Values for the placeholders in those messages. */
  params?: MessageParams;
  /** The row of the key table that gives the action its letter and its function key. */
  key?: KeyMeaning;
  /** The number of the tab that the action selects. It works like a letter. */
  digit?: number;
  /** Other keys that run the action: Enter, Esc, Tab, Space, the navigation keys, or a chord with Ctrl or Alt. */
  keys?: readonly string[];
  /** How the footer and the help name the keys, if `keys` does not list them. */
  keyLabel?: string;
  /** How the menu names the keys, if that is not the letter. */
  menuLabel?: string;
  /** Shows the action in the footer. When the footer is too narrow, the lowest priority is dropped first. */
  priority?: number | undefined;
  /** Whether the action is the next step, which the footer shows first and highlights. */
  isMain?: boolean | undefined;
  /** Whether the menu leaves the action out, although its key works there. */
  isUnlisted?: boolean;
  /** Set if the action needs no key in the menu, because others do the same, or because it only edits text. */
  isShortcut?: boolean;
  /** Whether its `keys` work only in the menu, because the terminal needs them. */
  isInMenuOnly?: boolean;
  /** Omitted if the entry only documents keys that `useKeys` handles, such as the arrow keys. */
  run?(): void;
}

/** A screen or an overlay that receives the user's keys. */
export interface InputScope {
  /** Set on a screen that is one of the header's tabs. */
  readonly section?: SectionName | undefined;
  /** The actions that are available now. */
  readonly actions: readonly Action[];
  /** Whether typed characters are input. If so, letters and `?` work only in the menu. */
  readonly acceptsText?: boolean;
  /** Whether a letter or a digit starts the input, although other characters are still shortcuts. */
  readonly startsText?: boolean;
  /** Whether a key handler needs this key even though it is a shortcut, as a history search needs Ctrl-G. */
  claims?(key: KeyPress): boolean;
  /** The keys of the messages that the help page shows below the shortcuts. */
  readonly about?: readonly string[] | undefined;
  /** Plain lines that the help page shows first. */
  readonly notices?: readonly string[] | undefined;
  /** Whether the help page also lists the shortcuts of the shell prompt. */
  readonly hasPrompt?: boolean;
}

/**
 * Returns true to keep the key from the remaining handlers. The whole screen is then rendered again, unless the handler
 * returns `rendersItself` instead.
 */
export type KeyHandler = (key: KeyPress) => unknown;

export const rendersItself = Symbol('rendersItself');

export const menuKey = 'ctrl-g';

/** Leaves the screen with Esc, Ctrl-C, F6 or `b`. `name` selects the label. */
export const backAction = (run: () => void, name = 'back', moreKeys: readonly string[] = []): Action => ({
  name,
  key: 'back',
  keys: ['escape', ...moreKeys, 'ctrl-c'],
  priority: 8,
  run,
});

/** Closes a panel or cancels a choice with Esc. */
export const closeAction = (run: () => void, name = 'close'): Action => ({ name, keys: ['escape'], priority: 8, run });

export const homeAction = (app: { navigate(name: 'home'): void }): Action =>
  backAction(() => app.navigate('home'), 'home');

/** Leaves a view of the cluster. If a command opened it directly, there is no screen `before` it, and the app quits. */
export const leaveAction = (before: object | undefined, run: () => void): Action =>
  before ? backAction(run) : { name: 'quit', key: 'quit', keys: ['ctrl-c'], priority: 8, run };

/** The main action of a screen, on Enter. */
export const enterAction = (run: () => void, name = 'open'): Action => ({
  name,
  keys: ['enter'],
  isMain: true,
  priority: 9,
  run,
});

export const docsAction = (run: () => void): Action => ({ name: 'docs', key: 'docs', priority: 3, run });

/** Returns one of the actions that every screen has, to show it in the footer. */
export function appAction(
  app: { actions: readonly Action[] },
  key: 'help' | 'settings' | 'quit',
  priority: number,
): Action {
  return { name: key, ...app.actions.find((action) => action.key === key), priority };
}

/** Returns the name that `Action.keys` uses for a key. Alt with a digit is the matching function key. */
export const shortcutOf = ({ name, text }: KeyPress): string =>
  name === 'text' ? text : name.replace(/^alt-(\d)$/, (_, digit) => `f${digit === '0' ? 10 : digit}`);

const arrowKeys: Readonly<Record<string, string>> = { '↑': 'up', '↓': 'down', '←': 'left', '→': 'right' };

/** Names the arrow keys in words, because their ASCII forms read like other keys. */
export const spellArrows = (label: string): string =>
  label.replace(/[←↑→↓]+/g, (arrows) =>
    [...arrows]
      .map((arrow) => arrowKeys[arrow] ?? arrow)
      .map((name) => name.charAt(0).toUpperCase() + name.slice(1))
      .join('/'),
  );

export const isFunctionKey = (key: string): boolean => /^f\d+$/.test(key);

/** Returns the character that selects the action in the menu. */
export const letterOf = ({ key, digit }: Action): string | undefined =>
  key ? keyTable[key].letter : digit?.toString();

export const unlistedLetters = ({ key }: Action): readonly string[] => (key && keyTable[key].unlisted) || [];

/** Returns the keys that run the action without the menu. */
export function directKeys(action: Action, acceptsText = false): string[] {
  const letter = acceptsText ? undefined : letterOf(action);
  const keys = action.isInMenuOnly ? [] : (action.keys ?? []);
  return [...keys, letter, action.key && keyTable[action.key].key].filter((key) => key !== undefined);
}

/** Returns the action that leaves the screen or its open panel. The footer always names it. */
export const findWayBack = (actions: readonly Action[]): Action | undefined =>
  actions.find(({ keys, priority }) => keys?.includes('escape') && priority !== undefined) ??
  actions.find(({ key }) => key === 'back') ??
  actions.find(({ key }) => key === 'quit');

export const actionLabel = ({ name, params }: Action, translations: Translations): string =>
  translations.format(`actions.${name}.label`, params);

export const actionHelp = (action: Action, translations: Translations): string =>
  translations.has(`actions.${action.name}.help`)
    ? translations.format(`actions.${action.name}.help`, action.params)
    : actionLabel(action, translations);
