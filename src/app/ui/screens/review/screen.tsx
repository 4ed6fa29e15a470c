// The review screen of a recorded attempt, from which the user can retry any command.
import { useState } from 'react';
import type { AttemptReview, GradingProgress, ReviewedCommand } from '#practice/session/review/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { selectAction } from '../../frame/list.tsx';
import { Screen } from '../../frame/screen.tsx';
import { Line } from '../../frame/text.tsx';
import { renderAlternatives } from '../../text/alternatives.ts';
import { renderBar } from '../../text/rule.ts';
import { formatExamTitle } from '../../text/titles.ts';
import { formatReviewTitle, renderCommandDetails, renderHeadline, renderSolution, renderSummary } from './text.ts';
import { ReviewPanes } from './view.tsx';

function retryFromCommand(app: App, review: AttemptReview, { number }: ReviewedCommand): void {
  const open = app.session.current();
  const begin = (): void =>
    app.busy(app.translate('lab.preparing', { title: review.title }), () => {
      app.closeWork();
      app.session.reviews.retry(review.id, number, app.translate('review.earlierCommands'));
      app.work('lab', review.lab);
      app.showMessage(app.translate('review.restored', { number }));
    });
  if (!open || open.solved) begin();
  else app.confirm(app.translate('review.discard', { title: open.lab.title, number }), begin);
}

/** The record has only the English title of its exam. */
function withExamTitle({ session, deps }: App, review: AttemptReview): AttemptReview {
  const { exam } = review;
  const record = exam && session.exam.reports().find(({ startedAt }) => startedAt === exam.startedAt);
  if (!record) return review;
  return { ...review, exam: { ...exam, title: formatExamTitle(deps.translations, { ...exam, id: record.exam }) } };
}

function Review({ review, onBack }: { review: AttemptReview; onBack(): void }) {
  const app = useApp();
  const { commands, checks, slips } = review;
  const suspect = checks.find(({ outcome }) => outcome === 'broken')?.command ?? slips[0]?.command;
  const [selected, setSelected] = useState(commands.find(({ number }) => number === suspect) ?? commands[0]);
  const [titled] = useState(() => withExamTitle(app, review));

  const retryAction = (command: ReviewedCommand): Action => ({
    name: 'review.retry',
    letter: 'r',
    priority: 9,
    run: () => retryFromCommand(app, review, command),
  });
  const showDetails = (command: ReviewedCommand): void =>
    app.read({
      title: app.translate('review.command', { number: command.number }),
      lines: (width) => ['', ...renderCommandDetails(review, command, app.textStyle(width))],
      actions: () => [retryAction(command)],
    });
  const showPage = (title: string, render: (width: number) => string[]) => (): void =>
    app.read({ title: app.translate(title), lines: (width) => ['', ...render(width)] });
  const showSummary = showPage('review.summary', (width) => [
    ...renderHeadline(review, app.textStyle(width)),
    ...renderSummary(review, app.textStyle(width)),
  ]);
  const showSolution = showPage('review.solution', (width) => [
    ...renderSolution(review, app.textStyle(width)),
    ...renderAlternatives(review, app.textStyle(width)),
  ]);

  const commandActions = (command: ReviewedCommand): Action[] => [
    { name: 'review.details', letter: 'd', keys: ['enter'], priority: 5, run: () => showDetails(command) },
    selectAction,
    retryAction(command),
  ];
  const actions = [
    ...(selected ? commandActions(selected) : []),
    { name: 'review.summary', letter: 'u', priority: 7, run: showSummary },
    { name: 'review.solution', letter: 's', keys: ['f4'], priority: 6, run: showSolution },
    backAction(onBack),
  ];
  const title = app.translate('review.title', { title: formatReviewTitle(titled, app.deps.translations) });
  const note = review.number === undefined ? '' : app.translate('review.attempt', { id: review.number });
  return (
    <Screen title={title} note={note} actions={actions} about={['help.review']} margin={1}>
      <ReviewPanes review={review} selected={selected} onSelect={setSelected} />
    </Screen>
  );
}

function Grading({ progress, onBack }: { progress: GradingProgress | undefined; onBack(): void }) {
  const app = useApp();
  return (
    <Screen title={app.translate('review.grading')} actions={[backAction(onBack)]} margin={1}>
      <Line marginTop={1}>
        {renderBar(progress ? (progress.n - 1) / progress.of : 0, app.size.columns - 2, app.theme)}
      </Line>
    </Screen>
  );
}

/** Grades the attempt one state at a time, which the user can cancel, and then shows its review. */
function showReview(app: App, id: number | undefined): void {
  if (id === undefined) {
    app.showMessage(app.translate('review.notRecorded'));
    return;
  }
  const previous = app.screen;
  // Another window may have replaced the lab's cluster meanwhile, which closes its terminal.
  const back = (): void => (previous.isOfLab && !app.workShell ? app.navigate('labs') : app.show(previous));
  const steps = app.session.reviews.review(id);
  let progress: GradingProgress | undefined;
  const grading: AppScreen = { parent: previous, view: () => <Grading progress={progress} onBack={back} /> };
  const gradeNextState = (): void => {
    if (app.screen !== grading) return;
    try {
      const { done, value } = steps.next();
      if (done) app.show({ parent: previous, view: () => <Review review={value} onBack={back} /> });
      else {
        progress = value;
        app.busy(app.translate('review.progress', { ...value }), gradeNextState);
      }
    } catch (error) {
      back();
      throw error;
    }
  };
  app.show(grading);
  app.busy('', gradeNextState);
}

/** `findAttempt` returns undefined if there is no record. */
export const reviewAction = (app: App, findAttempt: () => number | undefined, priority?: number): Action => ({
  name: 'review.open',
  letter: 'u',
  priority,
  run: () => app.busy('', () => showReview(app, findAttempt())),
});
