// Formats the user's progress for the terminal, with the content of the app's Progress screen.
import type { ProgressOverview } from '#practice/session/index.ts';
import { loadTranslations } from '../../content/translations.ts';
import { renderOverview, renderSkillTable } from '../../ui/text/progress.ts';
import { describeSlip } from '../../ui/text/slips.ts';
import type { TextStyle } from '../../ui/text/textStyle.ts';
import { trimLineEnds } from './labList.ts';

const chartHeight = 7;
const maxWidth = 80;

export function formatProgress(overview: ProgressOverview, style: TextStyle): string {
  const narrow = { ...style, width: Math.min(maxWidth, style.width) };
  const lines = [...renderOverview(overview, chartHeight, narrow), ...renderSkillTable(overview.readiness, narrow)];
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
