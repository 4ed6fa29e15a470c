// The interface between the app and its screens. Screens import this file and never app.ts, which imports them.
import type { ReactNode } from 'react';
import type { MessageParams } from '#practice/i18n/index.ts';
import type { DocsPage, Lab } from '#practice/labs/index.ts';
import type { DocsPassage } from '#practice/labs/pages/passages.ts';
import type { ExamTask, ExamView, Session } from '#practice/session/index.ts';
import type { UpcomingItem } from '#practice/session/upcoming.ts';
import type { EditorReference } from '../system/terminalWindow.ts';
import type { AppDeps, AppShell, TerminalWindow } from './appDeps.ts';
import type { Action, InputScope, KeyHandler } from './frame/actions.ts';
import type { Regions } from './frame/regions.ts';
import type { SectionName } from './frame/sections.ts';
import type { RequestFollower } from './screens/work/requestFollower.ts';
import type { TerminalTabs } from './terminal/tabs.ts';
import type { Terminal } from './terminal/terminal.ts';
import type { TextStyle } from './text/textStyle.ts';
import type { Theme } from './text/theme.ts';
import type { KeyPress } from './tty/keyboard.ts';

/** Screens refer to each other only by these names. screens/index.ts maps them to the screens. */
export type ScreenName =
  | 'draw'
  | 'drill'
  | 'drills'
  | 'exam'
  | 'exams'
  | 'examTask'
  | 'home'
  | 'lab'
  | 'labs'
  | 'notepad'
  | 'live'
  | 'sandbox'
  | 'tutorial'
  | 'tutorials';

export interface TerminalSize {
  columns: number;
  rows: number;
}

export interface AppScreen {
  /** Returns the screen's component, which renders a `Screen`. */
  view(): ReactNode;
  /** The screen that this one returns to. Its components keep their state in the meantime. */
  readonly parent?: AppScreen;
  /** Whether a lab that is started from this screen returns to it. Its components keep their state in the meantime. */
  readonly isOrigin?: boolean;
  /** Whether the screen shows a clock and must be redrawn every second. */
  readonly ticks?: boolean;
  /** Whether the cluster must keep running although the user presses no key. */
  readonly showsCluster?: boolean;
  /** Whether the screen guides the user and controls where the cluster components are stopped. */
  readonly leads?: boolean;
  /** Whether the screen exists only while an exam is in progress. */
  readonly isOfExam?: boolean;
  /** The tabs of the exam's terminal, on the screen of its tasks. */
  readonly examTabs?: TerminalTabs;
  /** Whether the screen shows the open lab. */
  readonly isOfLab?: boolean;
  /** Returns the documentation pages for the screen's task. */
  listPages?(): readonly DocsPage[];
  /** Returns the passage for the first open item of the screen's task. */
  findPassage?(): DocsPassage | undefined;
  /** The task whose objects Live shows. */
  readonly liveTask?: Pick<Lab, 'task' | 'namespace'>;
  /** Live opens at the connection after a request. */
  readonly requests?: RequestFollower | undefined;
  /** Called once per second while the screen is shown. */
  tick?(): void;
  /** Counts the user's time, on a screen that is not of a lab or an exam. */
  recordActivity?(activity: { wasInEditor: boolean }): void;
  /** Called when another window has changed the exam, on a screen that is not of the exam. */
  examChanged?(): void;
  /** Called each time the screen becomes visible. */
  shown?(): void;
  /** Called when another screen replaces this one or the app exits. */
  hidden?(): void;
  /** Called when the screen's lab or task ends or the app exits. */
  close?(): void;
}

/** A page of text that the pager shows over the screen. */
export interface PagerPage {
  title: string;
  /** Shown at the right of the header, unless the page scrolls. */
  note?: string;
  lines(width: number): string[];
  /** The page scrolls to this line whenever it changes. */
  findAnchor?(width: number): number;
  /** Whether lines may use the full window width, as program output needs to. */
  isWide?: boolean;
  /** Actions in addition to scrolling and going back. An action with the letter `b` replaces going back. */
  actions?(): readonly Action[];
}

/** The exam in progress, as screens/exam/clock.ts tracks it. */
interface ExamTracker {
  readonly view: ExamView | undefined;
  readonly running: ExamView;
  readonly current: ExamTask | undefined;
  /** The time that is left, for the header. Empty if no exam is in progress. */
  readonly text: string;
  refresh(): void;
  enter(): void;
  stop(): void;
  timeOf(task: ExamTask): number;
}

/** A documentation page that stays above the terminal while the user types. */
export interface KeptPage {
  lines(width: number): readonly string[];
  /** Returns the lines of the selected example, which stays visible. */
  findExample(width: number): { first: number; last: number } | undefined;
  /** The first visible line. */
  first: number;
}

/** The work screen underneath the documentation. Its terminal receives copied examples. */
export interface DocsTarget {
  readonly terminal: Terminal;
  /** Leaves the page next to the terminal, which gets the focus. */
  keepPage(page: KeptPage): void;
  /** Returns the inner size of the Docs panel. */
  measure(): { width: number; height: number };
  /** Renders the work screen with the content in its Docs panel. */
  view(scope: InputScope, note: string, content: ReactNode): ReactNode;
}

/** Replace the title of a question and the labels of its answers. */
export interface QuestionLabels {
  title?: string;
  yes?: string;
  no?: string;
  /** Makes Enter cancel, so that only `y` confirms. */
  defaultsToNo?: boolean;
  onCancel?(): void;
  /** A third answer, on the key `r`. */
  other?: { label: string; run(): void };
  /** Further answers, which are listed below the text and have the keys 1 to 9. */
  choices?: { label: string; items: readonly string[]; run(item: string): void };
}

export interface PendingQuestion {
  text: string;
  labels: QuestionLabels;
  yes(): void;
}

/** The state of the keyboard and the mouse. Screens use it through the hooks and components in frame/. */
export interface AppInput {
  /** The actions of the visible screen. */
  scope: InputScope;
  readonly question: PendingQuestion | undefined;
  /** The entries of the menu, while it is open. */
  readonly menu: readonly Action[] | undefined;
  /** Returns a function that removes the handler. */
  listen(handler: KeyHandler): () => void;
  /** A number is the index of one of the question's `choices`. */
  answer(choice: boolean | 'other' | number): void;
  /** Call after a slow action. The presses of its key that arrived in the meantime are then ignored. */
  dropRepeats(): void;
  readonly openMenu: () => void;
}

export interface App {
  readonly deps: AppDeps;
  readonly session: Session;
  readonly theme: Theme;
  readonly size: TerminalSize;
  readonly exam: ExamTracker;
  /** What is prepared in the background (upcoming.ts). */
  readonly upcoming: { readonly drawnAt: number; select(item: UpcomingItem | undefined): void };
  readonly screen: AppScreen;
  /** The screen with the open terminals, which may be behind another one. */
  readonly working: { readonly screen: AppScreen } | undefined;
  /** The documentation overlay. It opens at `place` if given, and otherwise at the pages for the current task. */
  readonly docs: { open(target?: DocsTarget, place?: DocsPage | DocsPassage): void };
  /** The built-in editor, while it is open. */
  readonly editor: { press(key: KeyPress): void } | undefined;
  readonly input: AppInput;
  /** The actions that every screen has. */
  readonly actions: readonly Action[];
  readonly regions: Regions;
  /** The message in the footer. */
  readonly message: string;
  /** True while another program has the terminal. */
  readonly isSuspended: boolean;
  /** The shell of the work screen. */
  workShell: Pick<AppShell, 'isReplaced'> | undefined;
  /** Increases whenever the session may have changed. `useSession` then reads it again. */
  readonly revision: number;
  readonly sessionChanged: () => void;
  /** Schedules a redraw. Multiple changes are batched into one frame. */
  readonly changed: () => void;
  /** Opens the built-in editor. Resolves to the text, or to undefined if the user exits without saving. */
  edit(name: string, text: string, reference?: EditorReference, requested?: string): Promise<string | undefined>;
  readonly handOver: TerminalWindow['handOver'];
  /** Formats a message of locales/*.yaml in the user's language. */
  translate(key: string, params?: MessageParams): string;
  /** Returns what a text renderer needs for this width. */
  textStyle(width: number, theme?: Theme): TextStyle;
  /** Handles a key as if the user had pressed it. */
  press(key: KeyPress): void;
  /** Switches to another screen and closes any page shown over the current one. */
  navigate(name: ScreenName): void;
  /** Navigates to a screen whose data may be slow to read, or unavailable. See `busy`. */
  load(name: ScreenName): void;
  openSection(section: SectionName): void;
  /** Shows the list of labs or the report from which the work was started, or else the home screen. */
  returnToOrigin(): void;
  /** `field` is selected at first. */
  openSettings(field?: 'examDate'): void;
  /** The list or report from which the user has started the current work. */
  readonly origin: AppScreen | Exclude<SectionName, 'sandbox'>;
  /** Switches between ASCII and Unicode marks, now and for later starts. */
  setAscii(isAscii: boolean): void;
  show(screen: AppScreen): void;
  /** Shows a screen with a terminal, reusing the existing one if `about` still identifies the same work. */
  work(name: ScreenName, about: string): void;
  /** Closes the work screen and its terminals. */
  closeWork(): void;
  /** Closes the exam's screen after another window changed the exam, since its terminal is on a different cluster. */
  leaveExam(to: ScreenName, reason: string): void;
  /** Call when a terminal has closed. Keys that the user is still typing were meant for it and are ignored. */
  terminalLeft(): void;
  /** True after `terminalLeft`, until the user pauses. The footer shows no actions meanwhile. */
  readonly ignoresTyping: boolean;
  /** Shows a page over the current screen. */
  read(page: PagerPage): void;
  closePage(): void;
  /** Asks a question above the footer. Enter confirms, and Esc cancels. */
  confirm(text: string, yes: () => void, labels?: QuestionLabels): void;
  /** Like `confirm`, for an action that discards work. Enter cancels, and only `y` confirms. */
  confirmDiscard(text: string, yes: () => void, labels?: QuestionLabels): void;
  /** Shows a message in the footer until the next key press. */
  showMessage(message: string): void;
  /** Shows a notice to a user who is in a full-screen editor. */
  showNotice(text: string): void;
  /** Runs work that may be slow. Throws if the user cancels it. The footer shows `label` once it is slow. */
  runAction<Result>(action: () => Result, label?: string): Result;
  /**
   * Shows a status message, then calls `runAction`. Keys wait for it, and an error is shown in the footer. If it is slow,
   * repeated presses of its key are dropped. The message is empty for an action that is usually quick.
   * With `awaited`, the action runs once that has settled.
   */
  busy(message: string, action: () => void, awaited?: Promise<unknown>): void;
  /** Copies text to the clipboard. Returns a message that says whether that worked, and otherwise what does. */
  copy(text: string): string;
  quit(): void;
}
