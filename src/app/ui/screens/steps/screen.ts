// The work screen of a lab with steps: follows the saved position, and lets the user reread earlier pages. A scenario
// and a tutorial add their own text and keys.
import { type OpenSteps, type StepView, viewedPageOf } from '#practice/session/labs/steps.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { type Assignment, WorkScreenState } from '../work/state.ts';

export abstract class StepsScreen<Open extends OpenSteps> implements Assignment {
  abstract readonly title: string;
  abstract readonly text: string;
  abstract readonly about: readonly string[];
  abstract lines(style: TextStyle): readonly string[];
  abstract actions(): Action[];
  /** Returns the saved position, or undefined if another window has left this lab. */
  protected abstract read(): Open | undefined;

  /** The page that is shown, which is an earlier one while the user rereads it. */
  protected viewed: number;
  protected readonly work: WorkScreenState;

  constructor(
    protected readonly app: App,
    protected open: Open,
  ) {
    this.viewed = viewedPageOf(open.steps);
    this.work = new WorkScreenState(app, this, 'home');
    this.work.expanded = 'all';
  }

  protected get steps(): StepView {
    return this.open.steps;
  }

  /** Follows the session, which a command in another window can also move. Returns whether a new page has opened. */
  protected refresh(): boolean {
    const before = viewedPageOf(this.steps);
    this.open = this.read() ?? this.open;
    const page = viewedPageOf(this.steps);
    if (page === before) return false;
    this.view(page);
    for (const terminal of this.work.tabs.all) terminal.applyLoginChanges();
    return true;
  }

  protected view(page: number): void {
    this.viewed = page;
    this.work.expanded = 'all';
    this.work.keptPage = undefined;
    this.work.scroll(Number.NEGATIVE_INFINITY);
    this.app.changed();
  }
}
