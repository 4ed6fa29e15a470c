// Renders the skills as one bar for each domain, with one cell for each skill.
import type { Translations } from '#practice/i18n/index.ts';
import type { ExamDomain } from '#practice/labs/index.ts';
import type { Readiness } from '#practice/progress/study/index.ts';
import { type CellKind, cellKinds, renderCell, renderMark } from './glyphs.ts';
import type { TextStyle } from './textStyle.ts';
import { formatSkillTitle } from './titles.ts';
import { fitToWidth, widthOf } from './width.ts';

export type RatedSkill = Readiness['skills'][number];

export interface DomainSkills {
  domain: ExamDomain;
  skills: readonly RatedSkill[];
}

/** The stars from which a skill's cell is filled. */
const fullCellStars = 3;

export const groupByDomain = (skills: readonly RatedSkill[]): DomainSkills[] =>
  [...new Set(skills.map(({ domain }) => domain))].map((domain) => ({
    domain,
    skills: skills.filter((skill) => skill.domain === domain),
  }));

export const formatShortName = (translations: Translations, skill: Pick<RatedSkill, 'id' | 'title'>): string =>
  translations.has(`skillNames.${skill.id}`)
    ? translations.format(`skillNames.${skill.id}`)
    : formatSkillTitle(translations, skill);

/**
 * The skill at which a domain's list opens: the weakest one that has lost points, or else the next one. `planned` has
 * the IDs of the skills in the order of the plan. Beyond those, the skill with the fewest stars is next.
 */
export function findFirstSkill({ skills }: DomainSkills, planned: readonly string[]): RatedSkill | undefined {
  const [lost] = skills.filter(({ hasLostPoints }) => hasLostPoints).sort((a, b) => a.strength - b.strength);
  const [next] = planned.flatMap((id) => skills.filter((skill) => skill.id === id));
  return lost ?? next ?? skills.toSorted((a, b) => a.stars - b.stars)[0];
}

function classifyCell({ stars, hasLostPoints }: RatedSkill): CellKind {
  if (hasLostPoints) return 'lostPoints';
  return stars >= fullCellStars ? 'threeStars' : stars > 0 ? 'star' : 'noStar';
}

/**
 * The cells are sorted, so that a bar fills from the left. In a narrow window, they have no gaps. `gained` are the
 * IDs of the skills that have gained a star today.
 */
export function renderDomainBars(
  skills: readonly RatedSkill[],
  gained: ReadonlySet<string>,
  { theme, translations, width }: TextStyle,
  selected?: ExamDomain,
): string[] {
  const domains = groupByDomain(skills);
  const labels = domains.map(({ domain }) => translations.format(`home.domains.${domain}`));
  const longest = Math.max(0, ...domains.map((row) => row.skills.length));
  const labelWidth = Math.min(Math.max(0, ...labels.map(widthOf)), width - longest - 4);
  const gap = labelWidth + 2 * longest + 4 <= width ? ' ' : '';

  return domains.map((row, y) => {
    const cells = row.skills
      .map((skill) => ({ kind: classifyCell(skill), isNew: gained.has(skill.id) }))
      .sort((a, b) => cellKinds.indexOf(a.kind) - cellKinds.indexOf(b.kind) || Number(a.isNew) - Number(b.isNew))
      .map(({ kind, isNew }) => renderCell(kind, theme, isNew ? theme.accent : theme.success));
    const label = fitToWidth(labels[y] ?? '', labelWidth);
    const start = row.domain === selected ? `${renderMark('selected', theme)} ${theme.selected(label)}` : `  ${label}`;
    return `${start}  ${cells.join(gap)}`;
  });
}

const renderLegendEntry = (kind: CellKind, { theme, translations }: TextStyle): string =>
  `${renderCell(kind, theme)} ${theme.quiet(translations.format(`map.${kind}`))}`;

export const renderLostPoints = (style: TextStyle): string => renderLegendEntry('lostPoints', style);

export function renderBarLegend(skills: readonly RatedSkill[], gained: ReadonlySet<string>, style: TextStyle): string {
  const { theme, translations } = style;
  const hasNewCell = theme.hasColor && skills.some(({ id, hasLostPoints }) => gained.has(id) && !hasLostPoints);
  return [
    renderLegendEntry('star', style),
    renderLegendEntry('threeStars', style),
    ...(hasNewCell
      ? [`${renderCell('threeStars', theme, theme.accent)} ${theme.accent(translations.format('map.gainedToday'))}`]
      : []),
    ...(skills.some(({ hasLostPoints }) => hasLostPoints) ? [renderLostPoints(style)] : []),
  ].join('  ');
}
