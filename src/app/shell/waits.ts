// Services the waits of a terminal command line: cluster changes, the clock, the keyboard, editors and ports.
import type { DriverWait } from '#linux/shell/index.ts';
import { progressDelay } from '../cluster/advanceClock.ts';
import type { SharedLease } from '../cluster/sharedLease.ts';
import { editInUserEditor } from '../editor/userEditor.ts';
import { formatAdvanceProgress } from '../system/report.ts';
import { monotonicNow } from '../system/sleep.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';
import type { LineInputBuffer } from './lineInputBuffer.ts';
import type { TerminalPorts } from './terminalPorts.ts';
import { showInPager } from './userPager.ts';

/** The context of a running command line, or of the background jobs between two command lines. */
export interface CommandLineContext {
  window: TerminalWindow;
  input: Pick<LineInputBuffer, 'next'>;
  /** Aborted on Ctrl-C or Ctrl-Z. */
  control: AbortController;
  isSuspended: boolean;
  /** Background jobs are paused, not terminated, when a foreground command starts. */
  isBackground: boolean;
  /** The user typed it at a terminal, so it may open a real editor or pager. */
  isInteractive: boolean;
}

export const createLineContext = (
  window: TerminalWindow,
  input: CommandLineContext['input'],
  { isInteractive = false, isBackground = false },
): CommandLineContext => ({
  window,
  input,
  control: new AbortController(),
  isSuspended: false,
  isBackground,
  isInteractive,
});

export interface TerminalWaitDeps {
  readonly lease: SharedLease;
  readonly services: TerminalPorts;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** The waits that can be abandoned and resumed later. */
export const resumableWaits: ReadonlySet<DriverWait['for']> = new Set(['change', 'instant', 'line']);
/** How often a waiting command polls for changes, in milliseconds. */
const pollInterval = 50;

/** `next` is the time of the cluster's next scheduled event. The caller must not hold the lease. */
export async function performTerminalWait(
  wait: DriverWait,
  next: number,
  { window, input, isInteractive, control: { signal } }: CommandLineContext,
  { lease, services, env }: TerminalWaitDeps,
): Promise<unknown> {
  switch (wait.for) {
    case 'change':
      return waitUntil(Math.min(wait.until ?? Number.POSITIVE_INFINITY, next), true, lease, signal);
    case 'instant':
      return waitUntil(wait.at, false, lease, signal);
    case 'editor':
      return editInUserEditor(wait, window, env, isInteractive && !lease.cluster.state.isUntrusted);
    case 'pager':
      return isInteractive && showInPager(wait, window, env);
    case 'line':
      window.conceal?.(wait.silent === true);
      return input.next(signal).finally(() => window.conceal?.(false));
    case 'input': {
      let text = '';
      for (let line = await input.next(signal); line !== undefined; line = await input.next(signal))
        text += `${line}\n`;
      return text;
    }
    case 'callback':
      return wait.run();
    case 'listen':
      return services.open(wait);
  }
}

/**
 * Waits until `instant`, or for a change if `changes` is set. Yields to the event loop at least once so that key
 * presses are handled.
 */
async function waitUntil(
  instant: number,
  changes: boolean,
  lease: SharedLease,
  signal: AbortSignal,
): Promise<undefined> {
  // Another part of the app may load a change first, after which the lease is no longer stale.
  const { generation } = lease;
  do {
    await pause(Math.max(0, Math.min(instant - lease.due(), pollInterval)), signal);
    if (changes && (lease.isStale() || lease.generation !== generation)) return;
  } while (instant > lease.due() && !signal.aborted);
}

/**
 * Brings the cluster up to the current time while handling keys, and shows progress if that takes long. Returns false
 * if it was interrupted. The caller must not hold the lease.
 */
export async function catchUp(
  lease: SharedLease,
  { window, isInteractive, control: { signal } }: CommandLineContext,
): Promise<boolean> {
  const startedAt = monotonicNow();
  let from: number | undefined;
  let shown = '';
  try {
    while (!signal.aborted && !lease.catchUpBriefly()) {
      const { now } = lease.cluster;
      from ??= now;
      if (isInteractive && monotonicNow() - startedAt > progressDelay) {
        const text = formatAdvanceProgress({ from, now, until: lease.due() });
        if (text !== shown) window.write(`\r\x1b[K${text}`);
        shown = text;
      }
      await pause(0, signal);
    }
  } finally {
    if (shown) window.write('\r\x1b[K');
  }
  return !signal.aborted;
}

/** Sleeps until the timeout elapses or the signal aborts. */
const pause = (milliseconds: number, signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    const done = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', done);
      resolve();
    };
    const timer = setTimeout(done, milliseconds);
    signal.addEventListener('abort', done);
  });
