// Renders the map of skills: one row of cells per domain, and its legend.
import type { Translations } from '#practice/i18n/index.ts';
import type { ExamDomain } from '#practice/labs/index.ts';
import { levelOf, type SkillChange, type SkillLevel, skillLevels } from '#practice/progress/study/index.ts';
import { renderCell } from './glyphs.ts';
import type { TextStyle } from './textStyle.ts';
import type { Theme } from './theme.ts';
import { formatSkillTitle } from './titles.ts';
import { fitToWidth, stripStyles } from './width.ts';

export type MapSkill = Omit<SkillChange, 'before'>;

export interface DomainRow<Skill extends MapSkill> {
  domain: ExamDomain;
  skills: readonly Skill[];
}

export const groupByDomain = <Skill extends MapSkill>(skills: readonly Skill[]): DomainRow<Skill>[] =>
  [...new Set(skills.map(({ domain }) => domain))].map((domain) => ({
    domain,
    skills: skills.filter((skill) => skill.domain === domain),
  }));

export const renderSkillCell = ({ state }: MapSkill, theme: Theme): string => renderCell(levelOf(state), theme);

export const formatShortName = (translations: Translations, skill: Pick<MapSkill, 'id' | 'title'>): string =>
  translations.has(`skillNames.${skill.id}`)
    ? translations.format(`skillNames.${skill.id}`)
    : formatSkillTitle(translations, skill);

/** Progress is the number of proven skills, or of practiced ones until the first is proven. */
export function countProgress(skills: readonly MapSkill[]): { level: SkillLevel; count: number; total: number } {
  const level = skills.some(({ state }) => levelOf(state) === 'proven') ? 'proven' : 'practiced';
  return { level, count: skills.filter(({ state }) => levelOf(state) === level).length, total: skills.length };
}

/** The skills that have risen to this level. */
export const listGained = (skills: readonly SkillChange[], level: SkillLevel): SkillChange[] =>
  skills.filter(({ before, state }) => levelOf(state) === level && ![level, 'proven'].includes(levelOf(before)));

/** The columns before the first cell, and those of each cell. A narrow map has shorter names and denser cells. */
export const measureMap = (width: number): { labelWidth: number; cellWidth: number } =>
  width >= 73 ? { labelWidth: 28, cellWidth: 3 } : { labelWidth: Math.min(28, width - 30), cellWidth: 2 };

/** The cells start one column early, which leaves room for the bracket of a selected first cell. */
function renderCells(skills: readonly MapSkill[], cellWidth: number, theme: Theme, selected?: string): string {
  const position = skills.findIndex(({ id }) => id === selected);
  const cells = skills.map((skill, x) => {
    const cell = renderSkillCell(skill, theme);
    if (x === position) return fitToWidth(theme.selected(`${stripStyles(cell)}]`), cellWidth);
    return x === position - 1 ? fitToWidth(cell, cellWidth - 1) + theme.selected('[') : fitToWidth(cell, cellWidth);
  });
  return (position === 0 ? theme.selected('[') : ' ') + cells.join('');
}

/** `weakest` is the domain with the most points to gain, which is named if there is room. */
export function renderMapRows(
  skills: readonly MapSkill[],
  style: TextStyle,
  selected?: string,
  weakest?: ExamDomain,
): string[] {
  const { theme, translations, width } = style;
  const { labelWidth, cellWidth } = measureMap(width);
  return groupByDomain(skills).map(({ domain, skills: own }) => {
    const name = fitToWidth(translations.format(`home.domains.${domain}`), labelWidth - 3);
    const label = own.some(({ id }) => id === selected) ? theme.strong(name) : name;
    const row = `  ${label}${renderCells(own, cellWidth, theme, selected).trimEnd()}`;
    return domain === weakest && width >= 100
      ? fitToWidth(row, 75) + theme.quiet(`← ${translations.format('map.weakest')}`)
      : row;
  });
}

export const renderMapLegend = ({ theme, translations }: TextStyle): string =>
  skillLevels
    .map((level) => `${renderCell(level, theme)} ${theme.quiet(translations.format(`progress.states.${level}`))}`)
    .join('  ');
