// Renders the levels of skills: the cell with its word, what a result has changed, and how many skills have each level.
import type { Translations } from '#practice/i18n/index.ts';
import { levelOf, type Readiness, type SkillChange, skillLevels } from '#practice/progress/study/index.ts';
import { type CellKind, renderCell } from './glyphs.ts';
import type { TextStyle } from './textStyle.ts';
import { formatSkillTitle } from './titles.ts';
import { widthOf } from './width.ts';

export const renderNamedCell = (kind: CellKind, { theme, translations }: TextStyle): string =>
  `${renderCell(kind, theme)} ${theme.quiet(translations.format(`map.cells.${kind}`))}`;

export const countLevels = (skills: Readiness['skills']): Record<string, number> =>
  Object.fromEntries(skillLevels.map((level) => [level, skills.filter((skill) => levelOf(skill) === level).length]));

export const describeLevelCounts = ({ skills }: Readiness, translations: Translations): string =>
  translations.format('progress.levels', countLevels(skills));

const formatShortName = (translations: Translations, skill: SkillChange): string =>
  translations.has(`skillNames.${skill.id}`)
    ? translations.format(`skillNames.${skill.id}`)
    : formatSkillTitle(translations, skill);

function renderChange(skill: SkillChange, { theme, translations }: TextStyle): string {
  const { from, level } = skill;
  const name = translations.format(`map.cells.${level}`);
  const change = from ? `${theme.quiet(translations.format(`map.cells.${from}`))} → ${theme.success(name)}` : name;
  return `${renderCell(level, theme)} ${formatShortName(translations, skill)}: ${change}`;
}

/** The skills that a result was about. Those that have risen come first. */
export function renderLevelChanges(skills: readonly SkillChange[], style: TextStyle): string[] {
  const lines: string[] = [];
  for (const skill of skills.toSorted((a, b) => Number(!a.from) - Number(!b.from))) {
    const item = renderChange(skill, style);
    const fits = lines.length > 0 && widthOf(`${lines.at(-1)}   ${item}`) <= style.width;
    lines.push(fits ? `${lines.pop()}   ${item}` : item);
  }
  return lines;
}
