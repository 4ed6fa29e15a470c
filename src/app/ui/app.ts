// The app's state: the current screen, its overlays, prompts and messages, and redraw scheduling. appView.tsx
// renders it.

import { CanceledError } from '#lib/sim/index.ts';
import type { MessageParams } from '#practice/i18n/index.ts';
import { PreparationError } from '#practice/labs/index.ts';
import type { Session } from '#practice/session/index.ts';
import type { CopyOutcome } from '../system/clipboard.ts';
import { ActivityRecorder } from './activity.ts';
import type { AppDeps, AppShell, TerminalWindow } from './appDeps.ts';
import type { App, AppScreen, PagerPage, QuestionLabels, ScreenName, TerminalSize } from './context.ts';
import type { Action } from './frame/actions.ts';
import { InputRouter } from './frame/input.ts';
import { Regions } from './frame/regions.ts';
import { type SectionName, sections } from './frame/sections.ts';
import { TypeAhead } from './frame/typeAhead.ts';
import { DocsOverlay } from './screens/docs/overlay.ts';
import { EditState } from './screens/edit/state.ts';
import { ExamClock } from './screens/exam/clock.ts';
import { confirmQuit } from './screens/exam/commands.ts';
import { screens } from './screens/index.ts';
import { helpPage } from './screens/pager/help.ts';
import { createSetupErrorPage } from './screens/pager/setupError.ts';
import { openSandbox } from './screens/sandbox/open.ts';
import type { SettingsField } from './screens/settings/form.ts';
import { createSettings } from './screens/settings/screen.tsx';
import { describeError } from './text/promptCommands.ts';
import type { TextStyle } from './text/textStyle.ts';
import type { Theme } from './text/theme.ts';
import type { KeyPress } from './tty/keyboard.ts';
import type { CursorPosition } from './tty/screen.ts';
import { UpcomingItems } from './upcoming.ts';

export interface AppOptions {
  deps: AppDeps;
  theme: Theme;
  size: TerminalSize;
  /** The initial screen. Defaults to the home screen. */
  first?: ScreenName | undefined;
  /** Hands the terminal to another program while the work runs. */
  handOver: TerminalWindow['handOver'];
  /** Lets the user interrupt the action. Without it, actions run to completion. */
  runAction?<Result>(action: () => Result, label: string): Result;
  /** Draws a short notice on top of the program that currently has the terminal. */
  showNotice(text: string): void;
  /** Copies text to the clipboard. */
  copy(text: string): CopyOutcome;
  quit(): void;
}

/** The minimum time between redraws, in milliseconds. */
const frameInterval = 16;

export const minimumSize = { columns: 50, rows: 12 };

export class AppController implements App {
  readonly deps: AppDeps;
  theme: Theme;
  windowSize: TerminalSize;
  readonly exam: ExamClock;
  readonly upcoming: UpcomingItems;
  private readonly activity: ActivityRecorder;
  isSuspended = false;
  screen: AppScreen;
  page: PagerPage | undefined;
  /** The help overlay for the current view. */
  help: PagerPage | undefined;
  /** The settings open over any screen without interrupting it. */
  settings: AppScreen | undefined;
  editor: EditState | undefined;
  readonly docs = new DocsOverlay(this);
  readonly regions = new Regions();
  readonly input = new InputRouter(this, () => this.flush());
  /** A message shown in the footer until the next key press. */
  message = '';
  /** Renders the components synchronously. `mountApp` sets it. */
  render = (): void => {};
  /** Whether the app receives mouse events. */
  hasMouse: boolean;
  workShell: Pick<AppShell, 'isReplaced'> | undefined;
  private readonly typeAhead = new TypeAhead(this, (key) => this.deliver(key));
  revision = 0;
  /** The screen with the open terminals, which may be behind another one. */
  working: { name: ScreenName; about: string; screen: AppScreen } | undefined;
  origin: App['origin'] = 'home';
  private isStale = false;
  private drawn = 0;
  private waiting: NodeJS.Timeout | undefined;

  constructor(private readonly options: AppOptions) {
    this.deps = options.deps;
    const { mouse, ascii = options.theme.isAscii } = this.deps.readPreferences();
    this.theme = { ...options.theme, isAscii: ascii };
    this.windowSize = options.size;
    this.hasMouse = mouse;
    this.exam = new ExamClock(this);
    this.upcoming = new UpcomingItems(this);
    this.activity = new ActivityRecorder(this);
    this.screen = screens[options.first ?? 'home'](this);
    this.screen.shown?.();
  }

  get session(): Session {
    return this.deps.session;
  }

  /** The size that the screens are laid out for. They are hidden in a smaller window. */
  get size(): TerminalSize {
    const { columns, rows } = this.windowSize;
    return { columns: Math.max(columns, minimumSize.columns), rows: Math.max(rows, minimumSize.rows) };
  }

  get isTooSmall(): boolean {
    return this.windowSize.columns < minimumSize.columns || this.windowSize.rows < minimumSize.rows;
  }

  get cursor(): CursorPosition | undefined {
    return this.input.menu || this.input.question || this.isTooSmall ? undefined : this.regions.cursor;
  }

  /** The rows of the window that continue on the next row. */
  get wrappedRows(): readonly number[] {
    return this.input.menu || this.input.question ? [] : this.regions.listWrappedRows(this.windowSize.columns);
  }

  readonly changed = (): void => {
    this.isStale = true;
    if (this.waiting) return;
    const since = performance.now() - this.drawn;
    this.waiting = setTimeout(() => this.draw(), since >= frameInterval ? 0 : frameInterval - since);
  };

  readonly sessionChanged = (): void => {
    this.revision += 1;
    this.changed();
  };

  private draw(): void {
    this.waiting = undefined;
    this.drawn = performance.now();
    this.isStale = false;
    this.render();
  }

  /** Renders pending changes ahead of the next frame. */
  flush(): void {
    if (!this.isStale) return;
    this.isStale = false;
    this.render();
  }

  /** Called once per second. */
  tick(): void {
    this.exam.tick();
    this.leaveReplacedCluster();
    this.screen.tick?.();
    this.upcoming.tick();
    this.deps.setIdle(this.upcoming.isUserIdle && !this.screen.showsCluster);
    if (this.screen.ticks || this.exam.view) this.changed();
  }

  resize(size: TerminalSize): void {
    this.windowSize = size;
    this.changed();
  }

  get ignoresTyping(): boolean {
    return this.typeAhead.ignoresTyping;
  }

  terminalLeft(): void {
    this.typeAhead.terminalLeft();
  }

  press(key: KeyPress): void {
    this.upcoming.keyPressed();
    this.activity.keyPressed();
    this.typeAhead.press(key);
  }

  private deliver(key: KeyPress): void {
    if (this.leaveReplacedCluster()) return;
    if (key.name !== 'release' && this.message !== '') this.showMessage('');
    this.input.press(key);
  }

  get actions(): Action[] {
    return [
      { name: 'settings', key: 'settings', run: () => this.openSettings() },
      { name: this.hasMouse ? 'mouseOff' : 'mouseOn', key: 'mouse', run: () => this.toggleMouse() },
      { name: 'help', key: 'help', run: () => this.toggleHelp() },
      { name: 'quit', key: 'quit', run: () => confirmQuit(this, this.editor?.isChanged === true) },
    ];
  }

  openSettings(field?: SettingsField): void {
    const { section } = this.input.scope;
    const close = (isSaved: boolean): void => {
      this.settings = undefined;
      // A section has loaded its plan and its titles with the earlier settings.
      if (isSaved && section) this.navigate(section);
    };
    this.busy('', () => {
      this.help = undefined;
      this.settings ??= createSettings(this, close, field);
    });
  }

  setAscii(isAscii: boolean): void {
    this.theme = { ...this.theme, isAscii };
    this.deps.savePreferences({ ascii: isAscii });
  }

  private toggleMouse(): void {
    this.hasMouse = !this.hasMouse;
    this.busy('', () => {
      this.deps.savePreferences({ mouse: this.hasMouse });
      this.showMessage(this.translate(this.hasMouse ? 'app.mouseOn' : 'app.mouseOff'));
    });
  }

  readonly toggleHelp = (): void => {
    this.help = this.help ? undefined : helpPage(this, this.input.scope);
  };

  translate(key: string, params?: MessageParams): string {
    return this.deps.translations.format(key, params);
  }

  textStyle(width: number, theme = this.theme): TextStyle {
    return { width, theme, translations: this.deps.translations };
  }

  navigate(name: ScreenName): void {
    const section = sections.find((one) => one === name);
    if (section) this.origin = section === 'sandbox' ? 'home' : section;
    this.show(screens[name](this));
  }

  returnToOrigin(): void {
    if (typeof this.origin === 'string') this.navigate(this.origin);
    else this.show(this.origin);
  }

  load(name: ScreenName): void {
    this.busy(this.translate('app.opening'), () => this.navigate(name));
  }

  openSection(section: SectionName): void {
    if (section === 'sandbox') openSandbox(this);
    else if (section === 'drills') this.load(section);
    else this.navigate(section === 'exams' && this.session.exam.isRunning ? 'exam' : section);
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
    if (this.screen.isOfExam && this.screen === this.working?.screen) this.terminalLeft();
    if (this.working?.screen.isOfExam) this.closeWork();
    if (this.screen.isOfExam) this.navigate(to);
    else this.screen.examChanged?.();
    this.showMessage(reason);
  }

  show(screen: AppScreen): void {
    this.editor?.drop();
    this.page = undefined;
    this.help = undefined;
    this.settings = undefined;
    this.input.menu = undefined;
    if (screen !== this.screen) this.screen.hidden?.();
    this.docs.close();
    this.upcoming.screenChanged();
    this.screen = screen;
    if (screen.isOrigin) this.origin = screen;
    screen.shown?.();
    this.sessionChanged();
  }

  read(page: PagerPage): void {
    this.page = page;
    this.changed();
  }

  readonly closePage = (): void => {
    this.page = undefined;
  };

  /**
   * Opens the built-in editor as an overlay. Resolves to the text, or to undefined if the user exits without saving.
   */
  readonly edit: App['edit'] = (name, text, reference, requested) =>
    new Promise((resolve) => {
      this.editor = new EditState(name, text, (result) => {
        this.editor = undefined;
        resolve(result);
      });
      Object.assign(this.editor, { reference, requested });
      this.changed();
    });

  readonly handOver: TerminalWindow['handOver'] = async (work) => {
    this.isSuspended = true;
    try {
      return await this.options.handOver(work);
    } finally {
      this.isSuspended = false;
      this.upcoming.keyPressed();
      this.activity.editorClosed();
      this.tick();
    }
  };

  showNotice(text: string): void {
    this.options.showNotice(text);
  }

  copy(text: string): string {
    return this.translate(`app.copy.${this.options.copy(text)}`);
  }

  quit(): void {
    this.options.quit();
  }

  /** Stops redrawing and closes the open screens. */
  close(): void {
    clearTimeout(this.waiting);
    this.render = () => {};
    this.typeAhead.discard();
    this.upcoming.close();
    this.screen.hidden?.();
    this.closeWork();
  }

  confirm(text: string, yes: () => void, labels: QuestionLabels = {}): void {
    this.input.question = { text, yes, labels };
    this.changed();
  }

  confirmDiscard(text: string, yes: () => void, labels?: QuestionLabels): void {
    const named = this.session.identifyWork();
    const discard = (): void =>
      this.session.identifyWork() === named ? yes() : this.showMessage(this.translate('work.changedSinceQuestion'));
    this.confirm(text, discard, { ...labels, defaultsToNo: true });
  }

  showMessage(message: string): void {
    this.message = message;
    this.changed();
  }

  runAction<Result>(action: () => Result, label = this.translate('app.working')): Result {
    const { working } = this;
    try {
      return this.options.runAction ? this.options.runAction(action, label) : action();
    } catch (error) {
      if (!(error instanceof CanceledError)) throw error;
      // An action closes the terminal before it replaces the cluster, which is still there.
      if (working?.screen === this.screen && !this.working) this.work(working.name, working.about);
      throw new Error(this.translate('app.canceled'), { cause: error });
    } finally {
      this.sessionChanged();
    }
  }

  busy(message: string, action: () => void, awaited?: Promise<unknown>): void {
    this.message = message;
    if (message !== '') this.draw();
    this.typeAhead.schedule(() => {
      this.message = '';
      try {
        this.runAction(action, message === '' ? undefined : '');
      } catch (error) {
        if (error instanceof PreparationError) this.read(createSetupErrorPage(error, this.deps.translations));
        else this.message = describeError(this.deps.translations, error);
      }
      this.changed();
    }, awaited);
  }
}
