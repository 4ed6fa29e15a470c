// A tutorial runner without a cluster, on two steps of the first tutorial.
import { readTutorials } from '#app/content/labs.ts';
import { type Tutorial, tutorialStepAt } from '#practice/labs/index.ts';
import { positionAt } from '#practice/progress/index.ts';
import type { OpenTutorial, TutorialSummary } from '#practice/session/index.ts';
import { viewSteps } from '#practice/session/labs/steps.ts';

function loadShortTutorial(): Tutorial {
  const [first] = readTutorials();
  if (!first) throw new Error('there are no tutorials');
  // A picture needs a cluster.
  const stepAt = (page: number) => {
    const { live: _live, ...step } = tutorialStepAt(first, page);
    return step;
  };
  return { ...first, steps: [stepAt(1), stepAt(first.steps.findIndex(({ id }) => id === 'lost') + 1)] };
}

export class FakeTutorial {
  isPossible = true;
  isOnOwnCluster = false;
  private state: TutorialSummary['state'] = 'new';
  page = 1;
  /** Marks the current step as complete. */
  done: 'here' | undefined;
  /** Commands that restart the services stopped by the tutorial. */
  off: string[] = [];

  /** The status of an incomplete first step. */
  status: OpenTutorial['status'] = { kind: 'untouched' };

  find(): Tutorial {
    return loadShortTutorial();
  }

  list(): TutorialSummary[] {
    return [{ tutorial: this.find(), state: this.state }];
  }

  following(): undefined {}

  followUp(): undefined {}

  enter(): void {
    this.state = 'started';
  }

  current(): OpenTutorial {
    const lab = this.find();
    return {
      lab,
      steps: viewSteps(lab, { ...positionAt(this.page), ...(this.done && { done: this.done }) }),
      status: this.done ? { kind: 'done' } : this.page === 1 ? this.status : { kind: 'waiting' },
      unmet: this.page === 1 ? { expectation: 'two', isPending: false } : { expectation: 'lost', isPending: true },
    };
  }

  restart(): void {
    this.page = 1;
    this.done = undefined;
  }

  recordCommand(): void {}

  recordShownAnswer(): void {}

  recordActivity(): void {}

  restoreStep(): boolean {
    this.status = { kind: 'untouched' };
    return true;
  }

  skipStep(): boolean {
    this.move(1);
    return false;
  }

  repairs(): readonly string[] {
    return this.off;
  }

  move(by: -1 | 1): void {
    this.done = undefined;
    this.page += by;
  }

  finish(): boolean {
    this.state = 'finished';
    return false;
  }
}
