// Formats the user's progress for the terminal.
import type { LossView, ProgressOverview } from '#practice/session/index.ts';
import { loadTranslations } from '../../content/translations.ts';
import { substituteInvocation } from '../../system/invocation.ts';
import { describeNextStep } from '../../ui/text/losses.ts';
import { renderOverview, renderSkillTable } from '../../ui/text/progress.ts';
import { formatReportedTitle } from '../../ui/text/report.ts';
import { describeSlip } from '../../ui/text/slips.ts';
import { renderSection, type TextStyle, wrapText } from '../../ui/text/textStyle.ts';
import { alignLeftRight, truncateToWidth, widthOf } from '../../ui/text/width.ts';
import { formatRepairCommand } from './planText.ts';
import { trimLineEnds } from './table.ts';

const chartHeight = 7;
const maxWidth = 80;

/** The number of losses that the text lists. `--json` has all. */
const maxLossRows = 5;

/** Undefined until the day of the retest. */
function findLossCommand({ next, canStart, work, findTask }: LossView): string | undefined {
  if (work) return formatRepairCommand(work);

  const task = canStart ? findTask() : undefined;
  return task && `cka-lab ${next === 'repair' ? 'start' : 'test'} ${task.id}`;
}

/** Those that can be started come first, and then the largest. One repair serves all faults of an incident. */
const listNextLosses = (losses: readonly LossView[]): LossView[] =>
  losses
    .filter(
      (loss) =>
        loss.next === 'retest' || losses.find(({ lab, next }) => lab === loss.lab && next === 'repair') === loss,
    )
    .sort((a, b) => Number(b.canStart) - Number(a.canStart) || b.cost - a.cost);

function renderLosses(all: readonly LossView[], style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const losses = listNextLosses(all);
  const count = losses.length - maxLossRows;
  const rows = losses.slice(0, maxLossRows).flatMap((loss) => {
    const step = ` ${describeNextStep(loss, translations)}`;
    const title = truncateToWidth(`  ${formatReportedTitle(loss)}`, width - widthOf(step));
    const command = findLossCommand(loss);
    const commands = command ? [`    ${theme.code(substituteInvocation(`\`${command}\``).slice(1, -1))}`] : [];
    return [alignLeftRight(title, step, width), ...commands];
  });
  const rest =
    count > 0 ? wrapText(translations.format('losses.more', { count }), width - 2).map((line) => `  ${line}`) : [];
  return renderSection(translations.format('losses.title'), [...rows, ...rest], style);
}

export function formatProgress(overview: ProgressOverview, style: TextStyle): string {
  const narrow = { ...style, width: Math.min(maxWidth, style.width) };
  const lines = [
    ...renderOverview(overview, chartHeight, narrow),
    ...renderLosses(overview.losses, narrow),
    ...renderSkillTable(overview.readiness, narrow),
  ];
  return `${trimLineEnds(lines.join('\n'))}\n`;
}

/** The field `slips` of `--json` (docs/scripting.md). */
export const slipFields = (slips: ProgressOverview['slips']): object[] =>
  slips.map(({ examples, ...slip }) => ({
    ...slip,
    examples: examples.map((example) => ({
      lab: example.answer.lab,
      command: example.command ?? null,
      text: describeSlip({ ...example, kind: slip.kind }, loadTranslations('en')),
      points: example.points,
      at: example.answer.at,
    })),
  }));

/** The field `losses` of `--json` (docs/scripting.md). */
export const lossFields = (losses: readonly LossView[]): object[] =>
  losses.map((loss) => {
    const { lab, title, skills, points, at, next, retestDate } = loss;
    return { lab, title, skills, points, at, next, retestDate, command: findLossCommand(loss) ?? null };
  });
