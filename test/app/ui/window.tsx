// Renders the app in a test window that takes keys and returns frames.
import { expect, onTestFinished } from 'vitest';
import { AppController } from '#app/ui/app.ts';
import type { AppDeps } from '#app/ui/appDeps.ts';
import { mountApp } from '#app/ui/appView.tsx';
import { createTheme } from '#app/ui/text/theme.ts';
import { Keyboard } from '#app/ui/tty/keyboard.ts';
import { fakeMachine } from './fakes.ts';
import { findMissingWayBack, findMisusedKeys, findUnreachableActions } from './keyRules.ts';

let opened: { frame(): string } | undefined;

const pause = () => new Promise((resolve) => setTimeout(resolve, 30));

/** Waits until all pending work is done and the frame stops changing, even under system load. */
export async function waitForStableFrame(): Promise<void> {
  await pause();
  for (let still = 0, seen = ''; still < 3;) {
    const frame = opened?.frame() ?? '';
    still = frame === seen ? still + 1 : 0;
    seen = frame;
    await pause();
  }
}

/** Ends the time in which the app ignores typing, if a test has set `typeAheadDelays.typing`. */
export async function pauseTyping(app: AppController): Promise<void> {
  app.deps.typeAheadDelays.typing = 1;
  app.terminalLeft();
  await waitForStableFrame();
}

/** Opens the app. `more` adds to or overrides the fake backend's members. */
export function openTestApp(columns: number, rows: number, more: Partial<AppDeps> = {}, theme = createTheme(0)) {
  const deps = Object.assign(fakeMachine(), more);
  let left = false;
  let copied = '';
  const app = new AppController({
    deps,
    theme,
    size: { columns, rows },
    handOver: async (work) => work(),
    showNotice: () => {},
    copy: (text) => {
      copied = text;
      return 'copied';
    },
    quit: () => {
      left = true;
    },
  });
  const keyboard = new Keyboard((key) => app.press(key));
  let lastFrame = '';
  const frameListeners = new Set<(frame: string) => void>();
  const misusedKeys = new Set<string>();
  const ink = mountApp(app, (shown) => {
    lastFrame = shown;
    for (const listener of frameListeners) listener(shown);
    // The built-in editor has the keys of nano, and no menu.
    const rules = app.editor ? [findMisusedKeys] : [findMisusedKeys, findUnreachableActions, findMissingWayBack];
    for (const misuse of rules.flatMap((rule) => rule(app.input.scope.actions))) misusedKeys.add(misuse);
  });
  /** Returns the last frame without styles or trailing spaces. */
  const frame = (): string =>
    lastFrame
      .replace(/\x1b\[[\d;]*m/g, '')
      .split('\n')
      .map((line) => line.trimEnd())
      .join('\n');
  opened = { frame };
  const close = (): void => {
    ink.unmount();
    app.close();
  };
  // Test files share this module, so a top-level afterEach would apply only to the first one.
  onTestFinished(() => {
    close();
    expect([...misusedKeys], 'broken rules for keys').toEqual([]);
  });
  return {
    app,
    deps,
    close,
    hasQuit: () => left,
    copied: () => copied,
    type: async (...texts: string[]) => {
      for (const text of texts) {
        keyboard.feed(text);
        await waitForStableFrame();
      }
    },
    frame,
    /** Returns a function that removes the listener. */
    onFrame(listener: (frame: string) => void): () => void {
      frameListeners.add(listener);
      return () => void frameListeners.delete(listener);
    },
  };
}

export const keys = {
  f1: '\x1bOP',
  f2: '\x1bOQ',
  f3: '\x1bOR',
  f4: '\x1bOS',
  f5: '\x1b[15~',
  f8: '\x1b[19~',
  f6: '\x1b[17~',
  f7: '\x1b[18~',
  f9: '\x1b[20~',
  f10: '\x1b[21~',
  down: '\x1b[B',
  right: '\x1b[C',
  left: '\x1b[D',
  up: '\x1b[A',
  shiftTab: '\x1b[Z',
  escape: '\x1b',
  menu: '\x07',
  ctrlC: '\x03',
  ctrlT: '\x14',
  ctrlR: '\x12',
};

export const sizes = [
  [80, 24],
  [160, 45],
] as const;
