// Reveals a worked solution one step at a time: in a panel of the open lab, or on a page after an attempt.
import type { RevealedSolution, WorkedSolution } from '#practice/session/index.ts';
import { reachesAnswer } from '#practice/session/labs/help.ts';
import type { LabAlternatives } from '#practice/session/review/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { renderAlternatives } from '../../text/alternatives.ts';
import { renderSegments } from '../../text/glyphs.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { renderStep } from '../../text/walkthrough.ts';
import { type HelpPart, joinParts, optionalRank, scrollToAnchor } from '../work/fit.ts';
import { renderProse } from '../work/help.ts';
import type { Panes } from '../work/panes.ts';

/** The newest step is the anchor. The explanation follows the last step. */
function listParts(
  { steps, explanation, shown }: Omit<RevealedSolution, 'next'>,
  alternatives: LabAlternatives,
  style: TextStyle,
): HelpPart[] {
  const start = wrapText(style.translations.format('walkthrough.start'), style.width).map(style.theme.quiet);
  const stepParts = steps.slice(0, shown).flatMap((_, i): HelpPart[] => {
    const parts = [...(i === 0 ? [{ lines: start }] : []), ...renderStep(steps, i, style)];
    return [
      ...(i > 0 ? [{ lines: [''], rank: optionalRank }] : []),
      ...parts.map((part, y) => (i < shown - 1 ? { ...part, rank: optionalRank } : { ...part, isAnchor: y === 0 })),
    ];
  });
  if (shown < steps.length) return stepParts;
  const ending = ['', ...renderProse(explanation, style), ...renderAlternatives(alternatives, style)];
  return [...stepParts, { lines: ending, rank: optionalRank }];
}

function showPanel(app: App, panes: Panes, solution: RevealedSolution): void {
  const { steps, shown } = solution;
  const alternatives = { ...app.session.reviews.listAlternatives(solution.lab), commonMistakes: [] };
  panes.showHelp({
    title: app.translate('actions.lab.solution.label'),
    ...(steps.length > 1 && { note: `${renderSegments(shown, steps.length, 20, app.theme)} ${shown}/${steps.length}` }),
    series: { key: 'solution', action: shown < steps.length ? 'lab.nextStep' : undefined },
    render: (style) => listParts(solution, alternatives, style),
  });
  // Inserting begins with the first command of the newest step.
  const earlier = steps.slice(0, shown - 1).flatMap(({ actions }) => actions.filter(({ kind }) => kind === 'command'));
  if (earlier.length > 0) panes.change({ inserted: earlier.length - 1 });
}

/**
 * A closed panel opens with the steps that were shown before, unless a hint has named a later one. The first step with
 * the answer needs a confirmation.
 */
export function revealSolutionStep(app: App, panes: Panes): void {
  const { session } = app;
  const solution = session.peekSolution();
  if (solution.shown > 0 && solution.next === solution.shown && panes.help?.series?.key !== 'solution') {
    showPanel(app, panes, solution);
    return;
  }
  const { solved, helped } = session.opened();
  const reveal = (): void => showPanel(app, panes, session.revealSolutionStep());
  if (solved || helped || !reachesAnswer(solution)) reveal();
  else app.confirm(app.translate('walkthrough.reveal'), () => app.busy('', reveal));
}

export const solutionAction = (app: App, panes: Panes): Action => ({
  name: 'lab.solution',
  key: 'solution',
  priority: 6,
  run: () => app.busy(app.translate('lab.preparingSolution'), () => revealSolutionStep(app, panes)),
});

/** Opens a page with the first step. `find` returns undefined if the lab is no longer available. */
export function readSolution(app: App, title: string, find: () => WorkedSolution | undefined): void {
  app.busy(app.translate('lab.preparingSolution'), () => {
    const solution = find();
    if (!solution) {
      app.showMessage(app.translate('result.exam.noSolution'));
      return;
    }

    const alternatives = app.session.reviews.listAlternatives(solution.lab);
    let shown = 0;
    const reveal = (): void => {
      if (shown === solution.investigationSteps) app.session.solutions.recordSeen(solution);
      shown += 1;
    };
    const render = (width: number): HelpPart[] => listParts({ ...solution, shown }, alternatives, app.textStyle(width));
    reveal();
    app.read({
      title,
      lines: (width) => ['', ...joinParts(render(width))],
      findAnchor: (width) => scrollToAnchor(render(width), 0) ?? 0,
      actions: () =>
        shown < solution.steps.length
          ? [{ name: 'lab.nextStep', key: 'solution', isMain: true, priority: 9, run: reveal }]
          : [],
    });
  });
}
