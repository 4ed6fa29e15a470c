// Renders the map of skills: one row of cells per domain, and its legend.
import type { Translations } from '#practice/i18n/index.ts';
import type { ExamDomain } from '#practice/labs/index.ts';
import { maxStars, type Readiness } from '#practice/progress/study/index.ts';
import { renderCell, renderMark } from './glyphs.ts';
import type { TextStyle } from './textStyle.ts';
import type { Theme } from './theme.ts';
import { formatSkillTitle } from './titles.ts';
import { alignLeftRight, fitToWidth, stripStyles, truncateToWidth, widthOf } from './width.ts';

export type MapSkill = Readiness['skills'][number];

export interface DomainRow<Skill extends MapSkill> {
  domain: ExamDomain;
  skills: readonly Skill[];
}

export const groupByDomain = <Skill extends MapSkill>(skills: readonly Skill[]): DomainRow<Skill>[] =>
  [...new Set(skills.map(({ domain }) => domain))].map((domain) => ({
    domain,
    skills: skills.filter((skill) => skill.domain === domain),
  }));

export const renderSkillCell = ({ stars, hasLostPoints }: MapSkill, theme: Theme): string =>
  hasLostPoints ? renderMark('failed', theme) : renderCell(stars, theme);

export const formatShortName = (translations: Translations, skill: Pick<MapSkill, 'id' | 'title'>): string =>
  translations.has(`skillNames.${skill.id}`)
    ? translations.format(`skillNames.${skill.id}`)
    : formatSkillTitle(translations, skill);

/** From this width, the rows have room for notes after cells of the full width. */
const wideMap = { width: 100, notes: 75 };

/**
 * The columns before the first cell, and those of each cell. A narrow map has shorter names and denser cells, as does
 * one that needs the room to name the skills that lost points.
 */
export const measureMap = (width: number, skills: readonly MapSkill[]): { labelWidth: number; cellWidth: number } =>
  width >= (skills.some(({ hasLostPoints }) => hasLostPoints) ? wideMap.width : 73)
    ? { labelWidth: 28, cellWidth: 3 }
    : { labelWidth: Math.min(28, width - 30), cellWidth: 2 };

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

/** As many names of the skills that lost points as fit, the weakest first. */
function nameLostSkills(skills: readonly MapSkill[], { theme, translations, width }: TextStyle): string {
  const names = skills
    .filter(({ hasLostPoints }) => hasLostPoints)
    .sort((a, b) => a.strength - b.strength)
    .map((skill) => formatShortName(translations, skill));
  const forms = names.map(
    (_, count) => names.slice(0, names.length - count).join(' · ') + (count > 0 ? ` +${count}` : ''),
  );
  const text = forms.find((form) => widthOf(form) <= width) ?? truncateToWidth(names[0] ?? '', Math.max(0, width));
  return text === '' || width < 8 ? '' : theme.failure(text);
}

export function renderMapRows(skills: readonly MapSkill[], style: TextStyle, selected?: string): string[] {
  const { theme, translations, width } = style;
  const { labelWidth, cellWidth } = measureMap(width, skills);
  return groupByDomain(skills).map(({ domain, skills: own }) => {
    const name = fitToWidth(translations.format(`home.domains.${domain}`), labelWidth - 3);
    const label = own.some(({ id }) => id === selected) ? theme.strong(name) : name;
    const row = `  ${label}${renderCells(own, cellWidth, theme, selected).trimEnd()}`;
    if (width < wideMap.width) {
      const names = nameLostSkills(own, { ...style, width: width - widthOf(row) - 2 });
      return names ? alignLeftRight(row, names, width) : row;
    }
    const names = nameLostSkills(own, { ...style, width: width - wideMap.notes });
    return names ? fitToWidth(row, wideMap.notes) + names : row;
  });
}

export const renderLostPoints = ({ theme, translations }: TextStyle): string =>
  `${renderMark('failed', theme)} ${theme.quiet(translations.format('map.lostPoints'))}`;

export function renderMapLegend(style: TextStyle): string {
  const { theme, translations } = style;
  const cells = Array.from({ length: maxStars }, (_, i) => renderCell(i + 1, theme)).join('');

  return `${cells} ${theme.quiet(translations.format('stars.unit', { count: maxStars }))}  ${renderLostPoints(style)}`;
}
