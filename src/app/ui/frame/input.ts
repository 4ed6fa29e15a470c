// Routes keys and mouse events to the pending question, the menu, an action, or the current screen, in that order.
import { getOwn } from '#lib/json.ts';
import { printable } from '#practice/session/index.ts';
import { detectTerminalProgram } from '../../system/terminalProgram.ts';
import type { App, AppInput, PendingQuestion } from '../context.ts';
import { endsWithHangul, toLatinKeys } from '../tty/hangulKeys.ts';
import type { KeyPress } from '../tty/keyboard.ts';
import type { CursorPosition } from '../tty/screen.ts';
import {
  type Action,
  directKeys,
  type InputScope,
  type KeyHandler,
  letterOf,
  menuKey,
  rendersItself,
  shortcutOf,
  unlistedLetters,
} from './actions.ts';
import { TextSelection } from './selection.ts';

const moveKeys: Readonly<Record<string, string>> = { j: 'down', k: 'up' };

/** Where letters are not text, `j` and `k` are the arrow keys. */
export function toMoveKey(key: KeyPress): KeyPress {
  const name = key.name === 'text' ? getOwn(moveKeys, key.text) : undefined;
  return name ? { name, text: '' } : key;
}

export const startsWord = ({ name, text }: KeyPress): boolean => name === 'text' && /^[\p{L}\d]/u.test(text);

const copiesWithCtrlC = (): boolean => detectTerminalProgram() === 'windows-terminal';

export class InputRouter implements AppInput {
  scope: InputScope = { actions: [] };
  question: PendingQuestion | undefined;
  /** The entries of the menu, while it is open. */
  menu: readonly Action[] | undefined;
  readonly selection = new TextSelection();
  /** When the pending question last received a key that is no answer. */
  private strayKeyAt = Number.NEGATIVE_INFINITY;
  /** When the previous key was pressed, if it was a letter that served as a shortcut. */
  private letterAt = Number.NEGATIVE_INFINITY;
  private isAfterHangulShortcut = false;
  /** The name of the last key that ran an action, or `click`. */
  private lastTrigger: string | undefined;
  private droppedTrigger: string | undefined;
  private readonly handlers = new Set<KeyHandler>();

  constructor(
    private readonly app: App,
    /** Renders pending changes, so that the actions, handlers and regions are current. */
    private readonly flush: () => void,
  ) {}

  listen(handler: KeyHandler): () => void {
    this.handlers.add(handler);
    return () => void this.handlers.delete(handler);
  }

  press(key: KeyPress): void {
    this.flush();
    const commitsShortcut = this.isAfterHangulShortcut && key.followsHangul;
    this.isAfterHangulShortcut = false;
    if (commitsShortcut) return;

    if (!key.position && this.selection.isStarted) {
      const isCopyKey = key.name === 'ctrl-c' && this.selection.text !== '' && copiesWithCtrlC();
      this.selection.clear();
      this.app.changed();
      // The selection was copied when the button was released.
      if (isCopyKey) return;
    }

    if (key.position) this.point(key, key.position);
    else if (key.name !== 'text') {
      this.letterAt = Number.NEGATIVE_INFINITY;
      this.route(key);
    } else if ((this.scope.acceptsText || (this.scope.startsText && startsWord(key))) && !this.question && !this.menu)
      this.callHandlers(key);
    else this.pressCharacters(key.text);
  }

  /** Characters that are typed quickly arrive together, but the first one is a shortcut. */
  private pressCharacters(text: string): void {
    const [first = '', ...others] = text;
    const [letter = '', ...otherLetters] = toLatinKeys(first);
    this.pressLetter(letter);

    // An input method sends a letter together with the key that commits it, which the user pressed without seeing a result.
    const isComposed = letter !== first;
    const isCommitted = isComposed && others.length === 1 && !endsWithHangul(text);
    const rest = isComposed && this.question ? '' : [...otherLetters, ...(isCommitted ? [] : others)].join('');
    if (rest !== '') this.app.press({ name: 'text', text: rest });
    this.isAfterHangulShortcut = isComposed;
  }

  private pressLetter(text: string): void {
    const { deps } = this.app;
    const isAnswer = this.question !== undefined;
    const isInWord = deps.now() - this.letterAt < deps.typeAheadDelays.typing;
    this.route({ name: 'text', text });
    this.letterAt = deps.now();
    if (isInWord && !isAnswer) this.guardQuestion();
  }

  /** The user is typing a word, so the Enter that ends it cancels the pending question. */
  private guardQuestion(): void {
    const { question } = this;
    if (!question) return;
    this.question = { ...question, labels: { ...question.labels, defaultsToNo: true } };
    this.strayKeyAt = this.app.deps.now();
  }

  get isDroppingRepeats(): boolean {
    return this.droppedTrigger !== undefined;
  }

  dropRepeats(): void {
    this.droppedTrigger = this.lastTrigger;
    // The event loop reads the waiting input before it runs this callback.
    setImmediate(() => {
      this.droppedTrigger = undefined;
    });
  }

  private runUnlessRepeated(trigger: string, run: () => void): void {
    this.lastTrigger = trigger;
    if (trigger === this.droppedTrigger) this.closeMenu();
    else run();
  }

  private callHandlers(key: KeyPress): void {
    for (const handler of [...this.handlers]) {
      const result = handler(key);
      if (result === rendersItself) return;
      if (result === true) break;
    }
    this.app.changed();
  }

  private findAction(name: string): Action | undefined {
    const actions = [...this.scope.actions, ...this.app.actions].filter(({ run }) => run);
    const isUnlistedKey = (action: Action): boolean => !moveKeys[name] && unlistedLetters(action).includes(name);
    return actions.find((one) => directKeys(one).includes(name)) ?? actions.find(isUnlistedKey);
  }

  private route(key: KeyPress): void {
    const run = this.findShortcut(key);
    if (run) {
      this.runUnlessRepeated(shortcutOf(key), run);
      this.app.changed();
    } else this.callHandlers(toMoveKey(key));
  }

  private findShortcut(key: KeyPress): (() => void) | undefined {
    const { question, menu } = this;
    const name = shortcutOf(key);
    if (question) return () => this.pressInQuestion(name.toLowerCase());
    if (menu) return () => this.pressInMenu(key, menu);
    if (this.scope.claims?.(key)) return undefined;
    return name === menuKey || name === `alt-${menuKey}` ? this.openMenu : this.findAction(name)?.run;
  }

  private pressInQuestion(name: string): void {
    const { deps } = this.app;
    const isGuarded = this.question?.labels.defaultsToNo === true;
    // Such a question can appear while the user types the next command, whose letters must not answer it.
    const isTyping = isGuarded && name.length === 1 && deps.now() - this.strayKeyAt < deps.typeAheadDelays.typing;
    if (isTyping) this.strayKeyAt = deps.now();
    else if (name === 'enter') this.answer(!isGuarded);
    else if (name === 'y') this.answer(true);
    else if (['escape', 'ctrl-c', 'n'].includes(name)) this.answer(false);
    else if (name === 'r' && this.question?.labels.other) this.answer('other');
    else if (this.question?.labels.choices?.items[Number(name) - 1]) this.answer(Number(name) - 1);
    else if (name.length === 1 || name === 'paste') this.guardQuestion();
    else this.strayKeyAt = deps.now();
  }

  /** A key that no entry has, such as an arrow in a list, goes to the screen. */
  private pressInMenu(key: KeyPress, menu: readonly Action[]): void {
    const name = shortcutOf(key);
    this.closeMenu();
    if (['escape', 'ctrl-c', menuKey, `alt-${menuKey}`].includes(name)) return;
    // Ctrl may still be held down from Ctrl-G.
    const letter = name.replace(/^ctrl-/, '').toLowerCase();
    const action =
      menu.find((one) => letterOf(one) === letter) ??
      menu.find((one) => [...directKeys(one), ...(one.keys ?? []), ...unlistedLetters(one)].includes(name));
    if (action) action.run?.();
    else if (key.name === 'text') this.app.showMessage(this.app.translate('app.noAction', { letter: printable(name) }));
    else if (!this.scope.hasPrompt) this.callHandlers(key);
  }

  private point({ name }: KeyPress, position: CursorPosition): void {
    if (name === 'drag') this.selection.extend(position);
    else if (name === 'release') this.copySelection();
    else if (name === 'click' && this.menu) this.clickInMenu(position);
    else if (name === 'click') this.runUnlessRepeated(name, () => this.click(position));
    else this.scroll(position, name === 'wheel-up' ? -1 : 1);
    this.app.changed();
  }

  private click(position: CursorPosition): void {
    const { regions, size } = this.app;
    // While a question is pending, only its answers in the footer respond.
    const target = this.question && position.y < size.rows - 1 ? undefined : regions.find(position, 'onClick');
    const window = { x: 0, y: 0, width: size.columns, height: size.rows };
    if (target) this.selection.clear();
    else this.selection.start(position, regions.find(position, 'isPane')?.pane ?? window);
    target?.onClick?.({ x: position.x - target.pane.x, y: position.y - target.pane.y });
  }

  /** A click outside the menu's entries only closes it. */
  private clickInMenu(position: CursorPosition): void {
    const target = this.app.regions.find(position, 'onMenuClick');
    this.closeMenu();
    target?.onMenuClick?.();
  }

  private scroll(position: CursorPosition, step: -1 | 1): void {
    this.selection.clear();
    if (this.question || this.menu) return;
    const target = this.app.regions.find(position, 'onWheel');
    if (target) target.onWheel?.(step);
    else this.press({ name: step < 0 ? 'up' : 'down', text: '', isWheel: true });
  }

  private copySelection(): void {
    const { app } = this;
    this.selection.selectClickedName();
    const { text } = this.selection;
    if (text === '') return;
    app.showMessage(app.copy(text));
  }

  answer(choice: boolean | 'other' | number): void {
    const { question } = this;
    this.question = undefined;
    this.strayKeyAt = Number.NEGATIVE_INFINITY;
    const choices = question?.labels.choices;
    if (typeof choice === 'number') choices?.run(choices.items[choice] ?? '');
    else if (choice === 'other') question?.labels.other?.run();
    else if (choice) question?.yes();
    else question?.labels.onCancel?.();
  }

  readonly openMenu = (): void => {
    const { actions } = this.scope;
    const isShared = (action: Action): boolean => this.app.actions.some(({ key }) => key === action.key);
    // The app's actions come last, also where the screen lists one of them for its footer.
    const shared = this.app.actions.map((action) => actions.find(({ key }) => key === action.key) ?? action);
    this.menu = [...actions.filter((action) => !isShared(action)), ...shared].filter(({ run }) => run);
  };

  readonly closeMenu = (): void => {
    this.menu = undefined;
  };
}
