// Runs the app in this terminal and restores the terminal on exit, including after a failure.
import { watchForUpdate } from '../content/packageFolder.ts';
import { copyToClipboard } from '../system/clipboard.ts';
import { setWaitReporter } from '../system/report.ts';
import { AppController } from './app.ts';
import type { AppDeps } from './appDeps.ts';
import { mountApp } from './appView.tsx';
import type { ScreenName } from './context.ts';
import { type EntryPoint, type EntrySubject, entryPoints } from './screens/home/entryPoints.ts';
import { themeFromEnv } from './text/theme.ts';
import { ActionRunner } from './tty/actionRunner.ts';
import { Keyboard } from './tty/keyboard.ts';
import { RawTerminal, readWindowSize } from './tty/rawTerminal.ts';
import { AlternateScreen, restoreSequence } from './tty/screen.ts';

/** The terminating signals and their exit statuses. */
const terminatingSignals = { SIGTERM: 143, SIGHUP: 129 } as const;

/** Whether stdin and stdout are a terminal that supports a full-screen UI. */
export const hasTerminal = (): boolean =>
  Boolean(process.stdin.isTTY && process.stdout.isTTY && process.env.TERM !== 'dumb');

/** Renders the first frame as text, for benchmarks. The app keeps running. */
export function firstFrame(deps: AppDeps): string {
  const app = new AppController({
    deps,
    theme: themeFromEnv(process.env),
    size: { columns: 80, rows: 24 },
    handOver: () => Promise.reject(new Error('there is no terminal')),
    showNotice: () => {},
    copy: () => 'failed',
    quit: () => {},
  });
  let first = '';
  mountApp(app, (frame) => {
    first ||= frame;
  });
  return first;
}

/** Runs the app, starting at the home screen or at `first`, and then goes to `entry`. Resolves when the user quits. */
export const runApp = (deps: AppDeps, first?: ScreenName, entry?: EntryPoint, id?: EntrySubject): Promise<void> =>
  new Promise((resolve, reject) => new AppWindow(deps, resolve, reject, first).open(entry, id));

/** The width of the longest notice, so that each notice fully overwrites the previous one. */
const noticeWidth = 22;

/** Draws a notice at the right end of the first row, regardless of which program has the terminal. */
const drawNotice = (text: string): void =>
  void process.stdout.write(
    `\x1b7\x1b[1;${readWindowSize().columns - noticeWidth + 1}H\x1b[0;7m${`${text} `.padStart(noticeWidth)}\x1b[0m\x1b8`,
  );

/** Manages this process's terminal while the app runs. */
class AppWindow {
  private readonly app: AppController;
  private readonly screen: AlternateScreen;
  private readonly keyboard = new Keyboard((key) => this.app.press(key));
  private readonly actions = new ActionRunner((keys) => this.keyboard.feed(keys), restoreSequence);
  private readonly terminal = new RawTerminal({
    feed: (chunk) => this.keyboard.feed(chunk),
    enter: () => this.screen.enter(),
    leave: () => {
      this.actions.releaseTerminal();
      this.screen.leave();
    },
    redraw: () => this.app.resize(readWindowSize()),
  });
  private ink: { unmount(): void } | undefined;

  constructor(
    deps: AppDeps,
    private readonly closed: () => void,
    private readonly failed: (error: unknown) => void,
    first?: ScreenName,
  ) {
    this.app = new AppController({
      deps,
      theme: themeFromEnv(process.env),
      size: readWindowSize(),
      first,
      handOver: this.terminal.handOver,
      runAction: (action, label) => this.actions.run(action, label === '' ? undefined : () => this.showWait(label)),
      showNotice: drawNotice,
      copy: copyToClipboard,
      quit: () => this.close(this.closed),
    });
    const output = {
      write: (text: string) => process.stdout.write(text),
      get rows() {
        return readWindowSize().rows;
      },
      get columns() {
        return readWindowSize().columns;
      },
    };
    this.screen = new AlternateScreen(
      output,
      () => this.app.cursor,
      () => this.app.wrappedRows,
      () => this.app.hasMouse,
    );
  }

  open(entry?: EntryPoint, id?: EntrySubject): void {
    process.on('exit', this.leave).on('uncaughtException', this.fail).on('unhandledRejection', this.fail);
    // While an editor has the terminal, Ctrl-C is meant for the editor.
    process.on('SIGINT', () => {});
    for (const [signal, status] of Object.entries(terminatingSignals))
      process.on(signal, () => this.close(() => process.exit(status)));
    // Node.js emits no `resize` if the window has returned to its size, but the terminal has still moved the lines.
    process.stdout.on('resize', this.resize);
    process.on('SIGWINCH', this.repaint);
    this.terminal.acquire();
    setWaitReporter({
      lock: (holder) => this.showWait(this.app.translate('app.waitingForLock', holder)),
      newCluster: () => this.showWait(this.app.translate('app.creatingCluster')),
    });

    const ink = mountApp(this.app, (frame) => this.screen.show(frame));
    this.ink = ink;
    ink.waitUntilExit().catch(this.fail);
    watchForUpdate(() => {
      this.app.showMessage(this.app.translate('sentences.updated'));
      this.app.changed();
    });

    if (!entry) return;
    entryPoints[entry](this.app, id);
    this.app.changed();
  }

  /** A wait blocks rendering, so the text is written over the last row. Returns a function that removes it. */
  private showWait(text: string): () => void {
    if (this.app.isSuspended) return () => {};
    process.stdout.write(`\x1b7\x1b[${readWindowSize().rows};1H\x1b[0m\x1b[2K ${text}\x1b8`);
    return () => this.screen.repaint();
  }

  private close(then: () => void): void {
    // Closing the app saves what an open editor has written. It comes first, because a terminal that has hung up
    // rejects every call.
    try {
      this.app.close();
    } finally {
      this.terminal.release();
    }
    process.stdout.off('resize', this.resize);
    process.off('SIGWINCH', this.repaint);
    this.ink?.unmount();
    then();
  }

  private readonly leave = (): void => this.screen.leave();
  private readonly fail = (error: unknown): void => this.close(() => this.failed(error));
  private readonly repaint = (): void => this.screen.repaint();
  private readonly resize = (): void => {
    this.app.resize(readWindowSize());
    this.screen.repaint();
  };
}
