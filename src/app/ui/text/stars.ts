// Renders the stars that a result has earned.
import type { SkillChange } from '#practice/progress/study/index.ts';
import { renderStars } from './glyphs.ts';
import { formatShortName } from './skillBars.ts';
import type { TextStyle } from './textStyle.ts';
import { widthOf } from './width.ts';

export const sumGains = (skills: readonly SkillChange[]): number => skills.reduce((sum, { gain }) => sum + gain, 0);

/** Empty if no star was gained. */
export function formatStarGain(skills: readonly SkillChange[], { theme }: Pick<TextStyle, 'theme'>): string {
  const gain = sumGains(skills);
  return gain > 0 ? theme.success(`+${gain} ★`) : '';
}

/** The gain, followed by the skills that the result was about. Those that have gained come first. */
export function renderStarFigure(skills: readonly SkillChange[], style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const lines = [formatStarGain(skills, style)].filter(Boolean);

  for (const skill of skills.filter(({ isInvolved }) => isInvolved).sort((a, b) => b.gain - a.gain)) {
    const item = `${formatShortName(translations, skill)} ${renderStars(skill.stars, theme)}`;
    lines.push(lines.length > 0 && widthOf(`${lines.at(-1)}   ${item}`) <= width ? `${lines.pop()}   ${item}` : item);
  }
  return lines;
}
