// The app's state: the current screen, its overlays, prompts and messages, and redraw scheduling. AppView renders it
// with React.
import { errorMessage } from '#lib/errors.ts';
import { CanceledError } from '#lib/sim/index.ts';
import type { MessageParams } from '#practice/i18n/index.ts';
import type { Session } from '#practice/session/labs/index.ts';
import type { AppDeps, TerminalWindow, AppShell } from './appDeps.ts';
import type { App, AppScreen, ScreenName, TerminalSize } from './context.ts';
import { type Action, docsAction, type InputScope } from './frame/actions.ts';
import { InputRouter } from './frame/input.ts';
import { PointerTargets } from './frame/pointer.ts';
import type { KeyPress } from './screen/keyboard.ts';
import type { CursorPosition } from './screen/screen.ts';
import { EditState } from './screens/edit/state.ts';
import { ExamClock } from './screens/exam/clock.ts';
import { screens } from './screens/index.ts';
import { DocsState } from './screens/pages/state.ts';
import { helpPage } from './screens/pager/help.ts';
import { pagerScope } from './screens/pager/keys.ts';
import { type PagerPage, PagerState } from './screens/pager/state.ts';
import type { Theme } from './text/theme.ts';
import { alignLeftRight } from './text/width.ts';

export interface AppOptions {
  deps: AppDeps;
  theme: Theme;
  size: TerminalSize;
  /** The initial screen. Defaults to the home screen. */
  first?: ScreenName | undefined;
  /** Hands the terminal to another program while the work runs. */
  handOver: TerminalWindow['handOver'];
  /** Lets the user interrupt the action. Without it, actions run to completion. */
  runAction?: App['runAction'];
  /** Draws a short notice on top of the program that currently has the terminal. */
  showNotice(text: string): void;
  /** Copies text to the clipboard. */
  copy(text: string): void;
  quit(): void;
}

/** The longest pause between keys that still counts as continuous typing, in milliseconds. */
const typeAheadWindow = 700;
/** The minimum time between redraws, in milliseconds. */
const frameInterval = 16;

export class AppController implements App {
  readonly deps: AppDeps;
  readonly theme: Theme;
  size: TerminalSize;
  readonly exam: ExamClock;
  isSuspended = false;
  screen: AppScreen;
  page: PagerState | undefined;
  /** The help overlay for the current view. */
  help: PagerState | undefined;
  editor: EditState | undefined;
  readonly docs = new DocsState(this);
  readonly pointer = new PointerTargets();
  private readonly input = new InputRouter(
    this,
    () => this.scope,
    () => this.appActions,
  );
  /** A message shown in the footer until the next key press. */
  message = '';
  cursor: CursorPosition | undefined;
  wrappedRows: readonly number[] = [];
  version = 0;
  /** Whether the app receives mouse events. */
  hasMouse: boolean;
  workShell: Pick<AppShell, 'isReplaced'> | undefined;
  /** The time of the last key press that was intended for a terminal that has since closed. */
  private typedAt: number | undefined;
  private working: { name: ScreenName; about: string; screen: AppScreen } | undefined;
  private readonly listeners = new Set<() => void>();
  private drawn = 0;
  private waiting: NodeJS.Timeout | undefined;

  constructor(private readonly options: AppOptions) {
    this.deps = options.deps;
    this.theme = options.theme;
    this.size = options.size;
    this.hasMouse = this.deps.readPreferences().mouse;
    this.exam = new ExamClock(this);
    this.screen = screens[options.first ?? 'home'](this);
    this.screen.shown?.();
  }

  get session(): Session {
    return this.deps.session;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  readonly changed = (): void => {
    if (this.waiting) return;
    const since = performance.now() - this.drawn;
    this.waiting = setTimeout(() => this.draw(), since >= frameInterval ? 0 : frameInterval - since);
  };

  private draw(): void {
    this.waiting = undefined;
    this.drawn = performance.now();
    this.version++;
    for (const listener of this.listeners) listener();
  }

  /** Called once per second. */
  tick(): void {
    this.exam.tick();
    this.leaveReplacedCluster();
    this.screen.tick?.();
    if (this.screen.ticks || this.exam.view) this.changed();
  }

  resize(size: TerminalSize): void {
    this.size = size;
    this.changed();
  }

  terminalLeft(): void {
    this.typedAt = performance.now();
  }

  private isTypedAhead({ name }: KeyPress): boolean {
    if (this.typedAt === undefined) return false;
    const now = performance.now();
    const goesOn = now - this.typedAt < typeAheadWindow;
    this.typedAt = goesOn ? now : undefined;
    return goesOn && ['text', 'paste', 'enter', 'tab'].includes(name);
  }

  press(key: KeyPress): void {
    if (this.isTypedAhead(key) || this.leaveReplacedCluster()) return;
    if (key.name !== 'release') this.message = '';
    this.input.press(key);
    this.changed();
  }

  /** The topmost overlay, or else the screen. */
  private get scope(): InputScope {
    const { help, docs, editor, page } = this;
    if (help) return pagerScope(help, () => this.toggleHelp());
    if (docs.isOpen) return docs;
    if (editor)
      return {
        acceptsText: true,
        actions: () => [...editor.actions(), docsAction(() => docs.open())],
        claims: () => editor.isConfirming,
        press: (key) => editor.press(key),
      };
    return page ? pagerScope(page, () => this.closePage()) : this.screen;
  }

  private get appActions(): Action[] {
    const quit = (): void =>
      this.editor?.isChanged ? this.confirm(this.translate('app.quitUnsaved'), () => this.quit()) : this.quit();
    return [
      { name: this.hasMouse ? 'mouseOff' : 'mouseOn', letter: 'm', run: () => this.toggleMouse() },
      { name: 'help', letter: '?', keys: ['?', 'f1'], run: () => this.toggleHelp() },
      { name: 'quit', letter: 'q', keys: ['f10'], run: quit },
    ];
  }

  private toggleMouse(): void {
    this.hasMouse = !this.hasMouse;
    this.busy('', () => {
      this.deps.savePreferences({ mouse: this.hasMouse });
      this.showMessage(this.translate(this.hasMouse ? 'app.mouseOn' : 'app.mouseOff'));
    });
  }

  toggleHelp(): void {
    this.help = this.help ? undefined : new PagerState(helpPage(this, this.scope, this.appActions));
  }

  translate(key: string, params?: MessageParams): string {
    return this.deps.translations.format(key, params);
  }

  /** Discards what the views registered for the previous frame. */
  beginFrame(): void {
    this.cursor = undefined;
    this.wrappedRows = [];
    this.pointer.clear();
  }

  /** Draws the text selection or the menu over the frame. */
  finishFrame(rows: readonly string[]): readonly string[] {
    const { menu, question } = this.input;
    if (menu || question) this.cursor = undefined;
    if (!menu) return this.input.selection.render(rows, this.theme);
    const lines = menu.render();
    this.wrappedRows = [];
    return [...rows.slice(0, -lines.length), ...lines];
  }

  navigate(name: ScreenName): void {
    this.show(screens[name](this));
  }

  work(name: ScreenName, about: string): void {
    if (this.working?.about !== about) {
      this.closeWork();
      this.working = { name, about, screen: screens[name](this) };
    }
    this.show(this.working.screen);
  }

  closeWork(): void {
    this.working?.screen.close?.();
    this.working = undefined;
    this.workShell = undefined;
  }

  /** Closes the task and terminal of a cluster that another window has replaced. Returns whether it did. */
  private leaveReplacedCluster(): boolean {
    // Wait until an open editor is closed, so that it can report where the user's text was saved.
    if (this.isSuspended || this.editor || !this.workShell?.isReplaced) return false;
    const isShown = this.screen === this.working?.screen;
    this.closeWork();
    this.input.question = undefined;
    this.input.menu = undefined;
    this.terminalLeft();
    if (isShown) this.navigate(this.exam.view && this.session.exam.isRunning ? 'exam' : 'home');
    this.showMessage(this.translate('work.replaced'));
    return true;
  }

  leaveExam(to: ScreenName, reason: string): void {
    if (this.working?.screen.isOfExam) this.closeWork();
    if (this.screen.isOfExam) this.navigate(to);
    this.showMessage(reason);
  }

  show(screen: AppScreen): void {
    this.editor?.drop();
    this.page = undefined;
    this.help = undefined;
    this.input.menu = undefined;
    if (screen !== this.screen) this.screen.hidden?.();
    this.docs.close();
    this.screen = screen;
    screen.shown?.();
    this.changed();
  }

  read(page: PagerPage): void {
    this.page = new PagerState(page);
    this.changed();
  }

  closePage(): void {
    const { page } = this;
    this.page = undefined;
    page?.page.onClose?.();
  }

  /**
   * Opens the built-in editor as an overlay. Resolves to the text, or to undefined if the user exits without saving.
   */
  readonly edit: TerminalWindow['edit'] = (name, text) =>
    new Promise((resolve) => {
      this.editor = new EditState(name, text, (result) => {
        this.editor = undefined;
        resolve(result);
      });
      this.changed();
    });

  readonly handOver: TerminalWindow['handOver'] = async (work) => {
    this.isSuspended = true;
    try {
      return await this.options.handOver(work);
    } finally {
      this.isSuspended = false;
      this.tick();
    }
  };

  showNotice(text: string): void {
    this.options.showNotice(text);
  }

  copy(text: string): void {
    this.options.copy(text);
  }

  quit(): void {
    this.options.quit();
  }

  /** Stops redrawing and closes the open screens. */
  close(): void {
    clearTimeout(this.waiting);
    this.screen.hidden?.();
    this.closeWork();
  }

  header(title: string, note = ''): string {
    const right = [note, this.exam.text].filter(Boolean).join('  ');
    return this.theme.bar(alignLeftRight(` ${title}`, `${right} `, this.size.columns));
  }

  footer(): string {
    return this.input.renderFooter(this.message);
  }

  confirm(text: string, yes: () => void): void {
    this.input.question = { text, yes };
    this.changed();
  }

  showMessage(message: string): void {
    this.message = message;
    this.changed();
  }

  runAction<Result>(action: () => Result): Result {
    const { working } = this;
    try {
      return this.options.runAction ? this.options.runAction(action) : action();
    } catch (error) {
      if (!(error instanceof CanceledError)) throw error;
      // An action closes the terminal before it replaces the cluster, which is still there.
      if (working?.screen === this.screen && !this.working) this.work(working.name, working.about);
      throw new Error(this.translate('app.canceled'), { cause: error });
    }
  }

  busy(message: string, action: () => void): void {
    this.message = message;
    if (message !== '') this.draw();
    setTimeout(() => {
      this.message = '';
      try {
        this.runAction(action);
      } catch (error) {
        this.message = errorMessage(error);
      }
      this.changed();
    });
  }
}
