// A tutorial runner without a cluster, on two steps of the first tutorial.
import { loadTutorial, type Tutorial, type TutorialSummary, type TutorialView } from '#practice/session/labs/index.ts';
import { readFileSync } from 'node:fs';

let shortened: Tutorial | undefined;

function loadShortTutorial(): Tutorial {
  const file = 'labs/tutorials/first.yaml';
  const first = loadTutorial(file, readFileSync(`${import.meta.dirname}/../../../${file}`, 'utf8'));
  return { ...first, steps: first.steps.filter(({ id }) => id === 'ask' || id === 'lost') };
}

export class FakeTutorial {
  isOffered = false;
  isPossible = true;
  standing: TutorialSummary['state'] = 'new';
  at = 0;
  /** Marks the current step as complete. */
  done: 'here' | undefined;
  /** Commands that restart the services stopped by the tutorial. */
  off: string[] = [];

  find(): Tutorial {
    shortened ??= loadShortTutorial();
    return shortened;
  }

  list(): TutorialSummary[] {
    return [{ tutorial: this.find(), state: this.standing }];
  }

  following(): undefined {}

  enter(): void {
    this.standing = 'started';
  }

  view(): TutorialView {
    const tutorial = this.find();
    return {
      tutorial,
      step: tutorial.steps[this.at] as TutorialView['step'],
      n: this.at + 1,
      of: tutorial.steps.length,
      ...(this.at === 0 ? { lacks: 'two' } : { skip: 40, waits: true }),
      ...(this.done ? { done: this.done } : {}),
    };
  }

  restart(): void {
    this.at = 0;
    this.done = undefined;
  }

  recordOutput(): void {}

  repairs(): readonly string[] {
    return this.off;
  }

  move(by: -1 | 1): void {
    this.done = undefined;
    this.at += by;
  }

  finish(): boolean {
    this.standing = 'finished';
    return false;
  }
}
