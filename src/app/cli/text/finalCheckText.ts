// The output of `cka-lab submit` for a final check. The JSON fields are a public interface (docs/scripting.md).
import type { FinalCheckReport } from '#practice/session/index.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import {
  formatOutcome,
  formatVerificationTitle,
  renderPlantedMistake,
  renderVerification,
} from '../../ui/text/finalCheck.ts';
import { renderMark } from '../../ui/text/glyphs.ts';
import { scoreFields, toJson } from './json.ts';
import { inEnglish, type OutputStyle } from './outputStyle.ts';
import { formatLabScore } from './scoreText.ts';

export function formatFinalCheck(report: FinalCheckReport, output: OutputStyle, isBrief = false): string {
  const { score, open, recent } = report;
  const style = inEnglish(output);
  const { theme, translations, width } = style;
  const verdict = theme.strong(formatOutcome(report, style));
  const tally = recent.of > 1 ? ` (${translations.format('finalCheck.recent', recent)})` : '';
  const help = score.passed ? '' : 'The task continues as a lab, so you can now run `cka-lab hint`. ';
  return [
    formatLabScore(score, open, output, isBrief),
    `${renderMark(score.passed ? 'passed' : 'failed', theme)} ${verdict}${tally}`,
    ...renderPlantedMistake(report, style),
    '',
    theme.strong(`${formatVerificationTitle(report, style)}:`),
    ...renderVerification(report, style),
    '',
    formatUserMessage(`${help}Run \`cka-lab start final-check\` for another one.`, width),
    '',
  ].join('\n');
}

export const finalCheckJson = ({ score, open, outcome, mistake, commands, recent }: FinalCheckReport): string =>
  toJson({
    ...scoreFields(score, open),
    finalCheck: {
      outcome,
      mistake: mistake ?? null,
      commands: commands.map(({ prompt, command, output }) => ({ prompt, command, output })),
      recent,
    },
  });
