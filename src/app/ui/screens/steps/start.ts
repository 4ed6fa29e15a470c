// Starts a scenario in the app, after showing what it needs and the lab lacks.
import type { Lab } from '#practice/labs/index.ts';
import type { App } from '../../context.ts';
import { formatPreflight } from '../../text/setup.ts';
import { wrapIndented } from '../../text/textStyle.ts';
import { enterLab, formatLeaveQuestion, hasUnsavedWork } from '../lab/start.ts';

export function startScenario(app: App, lab: Lab): void {
  const { session } = app;
  const begin = (): void => enterLab(app, lab, () => session.play(lab));
  const confirm = (): void => {
    const open = session.current();
    if (!hasUnsavedWork(app, open)) begin();
    else {
      const isSame = open.lab.source?.directory === lab.source?.directory;
      app.confirmDiscard(formatLeaveQuestion(app, open, isSame ? 'lab.restart' : 'lab.switch'), begin);
    }
  };
  const preflight = lab.source ? formatPreflight(lab.source, app.deps.translations) : [];
  if (preflight.length === 0) confirm();
  else
    app.read({
      title: lab.title,
      lines: (width) => ['', ...wrapIndented([...preflight, '', app.translate('steps.preflight')], width)],
      actions: () => [{ name: 'steps.start', isMain: true, keys: ['enter'], priority: 10, run: confirm }],
    });
}
