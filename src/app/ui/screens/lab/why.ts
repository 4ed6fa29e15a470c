// `cka-lab why` at the app's prompt, and its key.
import { printable } from '#lib/formats/printable.ts';
import type { WhyReport, WhyTarget } from '#practice/session/why/index.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import { formatSentence, formatWhere } from '#practice/why/format.ts';
import type { LabCommandResult } from '../../appDeps.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { renderCommand } from '../../text/commands.ts';
import { renderDiagnosis } from '../../text/diagnosis.ts';
import { type MarkName, renderMark } from '../../text/glyphs.ts';
import { plainText } from '../../text/inlineText.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { describeVerdict, renderWhyNotes, runWhy } from '../../text/why.ts';
import { stripStyles, widthOf } from '../../text/width.ts';
import { type HelpPart, optionalRank } from '../work/fit.ts';
import { wrapPaths } from '../work/help.ts';
import type { Panes } from '../work/panes.ts';

/** Redirected output is not wrapped. */
const maxLineWidth = 1000;

export function whyCommand(
  app: App,
  args: readonly string[],
  isTerminal: boolean,
  shell: SavedShell | undefined,
  columns = maxLineWidth,
): LabCommandResult {
  const render = runWhy(args, app.deps.openWhy(shell), app.deps.translations);
  const text = `${render(app.textStyle(isTerminal ? columns : maxLineWidth)).join('\n')}\n`;
  return { status: 0, stdout: isTerminal ? text : stripStyles(text) };
}

/** Each link is a sentence and the command that shows its evidence, from the symptom to the cause. */
function renderChain(report: WhyReport, style: TextStyle): HelpPart[] {
  const { theme, width, translations } = style;
  const { steps, cause, shownLinks, base } = report;
  const hang = (mark: MarkName, text: string, styleLine = (line: string) => line): string[] =>
    hangIndent(`${renderMark(mark, theme)} `, wrapText(printable(text), width - 2).map(styleLine));
  const links = steps.slice(0, shownLinks).map(({ text, host, command }, index) => ({
    command,
    isAnchor: index + 1 === shownLinks,
    lines: [
      ...hang(index === 0 ? 'failed' : 'link', formatSentence(text, translations)),
      ...renderCommand(command, { ...style, width: width - 4 }, `${host === 'base' ? base : host}$`).map(
        (row) => `${theme.quiet('│')}   ${row}`,
      ),
    ],
  }));
  if (shownLinks !== undefined) return [...links, { lines: hang('none', translations.format('work.whyAgain')) }];

  const notes = { lines: renderWhyNotes(report, style), rank: optionalRank };
  if (!cause && report.diagnosis) return [...links, notes];
  if (!cause)
    return [...links, { lines: wrapText(plainText(printable(describeVerdict(report, style))), width) }, notes];

  const label = `    ${theme.quiet(translations.format('why.output.where'))} `;
  const where = wrapPaths(printable(formatWhere(cause.where, translations)), width - widthOf(label));
  const text = `${translations.format('why.output.cause')} ${formatSentence(cause.text, translations)}`;
  const lines = [...hang('cause', text, theme.strong), ...hangIndent(label, where)];
  if (cause.fix === undefined) return [...links, { lines }, notes];

  const fix = renderCommand(cause.fix, { ...style, width: width - 4 }, translations.format('why.output.fix'));
  return [...links, { command: cause.fix, lines: [...lines, ...fix.map((row) => `    ${row}`)] }, notes];
}

/** Without a target, explains the last failure. In troubleshooting, each press adds one link. */
export function whyAction(app: App, panes: Panes, priority?: number, target?: WhyTarget): Action {
  const show = (): void => {
    const report = app.deps.openWhy()(target, false);
    if ('key' in report) throw new Error(printable(formatSentence(report, app.deps.translations)));
    panes.showHelp({
      title: app.translate('actions.lab.hint.label'),
      render(style) {
        const diagnosis = { lines: renderDiagnosis(report.diagnosis, style) };
        const chain = renderChain(report, style);
        return report.origin === 'failure' ? [...chain, diagnosis] : [diagnosis, ...chain];
      },
    });
  };
  return { name: 'why', key: 'hint', priority, run: () => app.busy(app.translate('lab.findingCause'), show) };
}
