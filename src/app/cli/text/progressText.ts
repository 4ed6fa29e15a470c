// Formats the user's progress for the terminal, with the content of the app's Progress screen.
import type { LossView, ProgressOverview } from '#practice/session/index.ts';
import { loadTranslations } from '../../content/translations.ts';
import { substituteInvocation } from '../../system/invocation.ts';
import { describeNextStep } from '../../ui/text/losses.ts';
import { renderOverview, renderSkillTable } from '../../ui/text/progress.ts';
import { formatReportedTitle } from '../../ui/text/report.ts';
import { describeSlip } from '../../ui/text/slips.ts';
import { renderSection, type TextStyle } from '../../ui/text/textStyle.ts';
import { alignLeftRight, truncateToWidth, widthOf } from '../../ui/text/width.ts';
import { trimLineEnds } from './labList.ts';

const chartHeight = 7;
const maxWidth = 80;

/** Undefined until the day of the retest. */
function findLossCommand({ next, canStart, findTask }: LossView): string | undefined {
  const task = canStart ? findTask() : undefined;
  return task && `cka-lab ${next === 'repair' ? 'start' : 'test'} ${task.id}`;
}

function renderLosses(losses: readonly LossView[], style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const rows = losses.flatMap((loss) => {
    const step = ` ${describeNextStep(loss, translations)}`;
    const title = truncateToWidth(`  ${formatReportedTitle(loss)}`, width - widthOf(step));
    const command = findLossCommand(loss);
    const commands = command ? [`    ${theme.code(substituteInvocation(`\`${command}\``).slice(1, -1))}`] : [];
    return [alignLeftRight(title, step, width), ...commands];
  });
  return renderSection(translations.format('losses.title'), rows, style);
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
