// Runs a check or a hint once its background jobs have ended. The user can type during a long wait.

import type { Awaitable, LiveWork } from '../../../session/liveWork.ts';
import type { App } from '../../context.ts';
import { renderMark } from '../../text/glyphs.ts';
import type { Panes } from '../work/panes.ts';

/** During a shorter wait, keys are held, so that each applies to the result. In milliseconds. */
const maxHoldTime = 200;

export interface HelpRequest<Known> {
  /** The message keys of the panel's title and of its text during the wait. */
  title: string;
  message: string;
  known: Awaitable<Known | undefined>;
  /** Gets undefined if a job has failed, and then does that work itself. */
  run(known: Known | undefined): void;
}

/** The request is dropped if the user changes the work, leaves the screen, or closes or replaces its panel. */
export function runWhenPrepared<Known>(
  { app, panes, grader }: { app: App; panes: Panes; grader: LiveWork },
  { title, message, known, run: runWith }: HelpRequest<Known>,
): void {
  const text = app.translate(message);
  const { screen } = app;
  const readVersion = (): string | undefined => grader.ticks?.readChanges()?.version;
  const version = readVersion();
  const jobs = known instanceof Promise ? known : undefined;
  let result = known instanceof Promise ? undefined : known;
  let isOver = !jobs;
  const run = (): void => runWith(result);
  // If a job cannot be started, `run` reports the error.
  const done = jobs
    ?.catch(() => undefined)
    .then((found) => {
      result = found;
      isOver = true;
    });

  const showWait = (): void => {
    const panel = {
      title: app.translate(title),
      isOutdated: () => isOver || readVersion() !== version,
      render: () => [{ lines: [`${renderMark('link', app.theme)} ${text}`] }],
    };
    panes.showHelp(panel);
    void done?.then(() => {
      const isWanted =
        panes.readHelp() === panel && readVersion() === version && app.screen === screen && !app.isSuspended;
      if (isWanted) app.busy(text, run);
      else app.changed();
    });
  };
  app.busy(
    text,
    () => (isOver ? run() : showWait()),
    done && Promise.race([done, new Promise((end) => setTimeout(end, maxHoldTime))]),
  );
}
