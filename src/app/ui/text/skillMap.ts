// Renders the map of skills: one row of cells per domain, and its legend.
import type { Translations } from '#practice/i18n/index.ts';
import type { ExamDomain } from '#practice/session/index.ts';
import { isProven, type SkillChange, type SkillState, skillStates } from '#practice/study/index.ts';
import { renderCell } from './glyphs.ts';
import type { TextStyle } from './textStyle.ts';
import type { Theme } from './theme.ts';
import { formatSkillTitle } from './titles.ts';
import { alignLeftRight, fitToWidth, stripStyles, widthOf } from './width.ts';

/** A skill with `before` is part of a result, which dims the cells that have not changed. */
export type MapSkill = Pick<SkillChange, 'id' | 'title' | 'domain' | 'state'> & { before?: SkillState };

export interface DomainRow<Skill extends MapSkill> {
  domain: ExamDomain;
  skills: readonly Skill[];
}

export const groupByDomain = <Skill extends MapSkill>(skills: readonly Skill[]): DomainRow<Skill>[] =>
  [...new Set(skills.map(({ domain }) => domain))].map((domain) => ({
    domain,
    skills: skills.filter((skill) => skill.domain === domain),
  }));

export const renderSkillCell = ({ state, before }: MapSkill, theme: Theme): string =>
  renderCell(state, theme, before === state);

export const formatShortName = (translations: Translations, skill: Pick<MapSkill, 'id' | 'title'>): string =>
  translations.has(`skillNames.${skill.id}`)
    ? translations.format(`skillNames.${skill.id}`)
    : formatSkillTitle(translations, skill);

/** Without a label, the share is explained by the note of the panel, which is right above it. */
export function formatProvenShare(skills: readonly MapSkill[], translations: Translations, hasLabel = true): string {
  const share = `${skills.filter(isProven).length}/${skills.length}`;
  return hasLabel ? translations.format('map.share', { share }) : share;
}

/** Also counts the started skills until the first one is proven. */
export function describeMap(skills: readonly MapSkill[], translations: Translations): string {
  const proven = skills.filter(isProven).length;
  const count = proven || skills.filter(({ state }) => state !== 'not-started').length;
  return translations.format(proven > 0 ? 'map.proven' : 'map.started', { count, total: skills.length });
}

/** The columns before the first cell, and those of each cell. A narrow map has shorter names and denser cells. */
export const measureMap = (width: number): { labelWidth: number; cellWidth: number } =>
  width >= 77 ? { labelWidth: 27, cellWidth: 3 } : { labelWidth: Math.min(27, width - 35), cellWidth: 2 };

/** The cells start one column early, which leaves room for the bracket of a selected first cell. */
export function renderCells(skills: readonly MapSkill[], cellWidth: number, theme: Theme, selected?: string): string {
  const position = skills.findIndex(({ id }) => id === selected);
  const cells = skills.map((skill, x) => {
    const cell = renderSkillCell(skill, theme);
    if (x === position) return fitToWidth(theme.selected(`${stripStyles(cell).charAt(0)}]`), cellWidth);
    if (x !== position - 1) return fitToWidth(cell, cellWidth);
    return fitToWidth(cellWidth > 2 ? cell : cell.replace('!', ''), cellWidth - 1) + theme.selected('[');
  });
  return (position === 0 ? theme.selected('[') : ' ') + cells.join('');
}

const minLabeledWidth = 86;

export function renderMapRows(skills: readonly MapSkill[], style: TextStyle, selected?: string): string[] {
  const { theme, translations, width } = style;
  const { labelWidth, cellWidth } = measureMap(width);
  return groupByDomain(skills).map(({ domain, skills: own }) => {
    const name = fitToWidth(translations.format(`home.domains.${domain}`), labelWidth - 3);
    const label = own.some(({ id }) => id === selected) ? theme.strong(name) : name;
    const cells = renderCells(own, cellWidth, theme, selected).trimEnd();
    const share = formatProvenShare(own, translations, width >= minLabeledWidth);
    return alignLeftRight(`  ${label}${cells}`, theme.quiet(share), width);
  });
}

export function renderMapLegend({ theme, translations, width }: TextStyle): string {
  const entries = skillStates.map(
    (state) => `${renderCell(state, theme)} ${theme.quiet(translations.format(`progress.states.${state}`))}`,
  );
  return entries.join(widthOf(entries.join('   ')) + 2 <= width ? '   ' : ' ');
}
