// Renders the skills as one bar for each domain, with one cell for each skill.
import type { ExamDomain } from '#practice/labs/index.ts';
import { levelOf, type Readiness, skillLevels } from '#practice/progress/study/index.ts';
import { type CellKind, cellKinds, renderCell, renderMark } from './glyphs.ts';
import { renderNamedCell } from './levels.ts';
import type { TextStyle } from './textStyle.ts';
import { fitToWidth, widthOf } from './width.ts';

export type RatedSkill = Readiness['skills'][number];

export interface DomainSkills {
  domain: ExamDomain;
  skills: readonly RatedSkill[];
}

export const groupByDomain = (skills: readonly RatedSkill[]): DomainSkills[] =>
  [...new Set(skills.map(({ domain }) => domain))].map((domain) => ({
    domain,
    skills: skills.filter((skill) => skill.domain === domain),
  }));

/**
 * The skill at which a domain's list opens: the weakest one that has lost points, or else the next one. `planned` has
 * the IDs of the skills in the order of the plan. Beyond those, the skill with the lowest level is next.
 */
export function findFirstSkill({ skills }: DomainSkills, planned: readonly string[]): RatedSkill | undefined {
  const [lost] = skills.filter(({ hasLostPoints }) => hasLostPoints).sort((a, b) => a.strength - b.strength);
  const [next] = planned.flatMap((id) => skills.filter((skill) => skill.id === id));
  const rankOf = (skill: RatedSkill): number => skillLevels.indexOf(levelOf(skill));
  return lost ?? next ?? skills.toSorted((a, b) => rankOf(a) - rankOf(b))[0];
}

const classifyCell = (skill: RatedSkill): CellKind => (skill.hasLostPoints ? 'lostPoints' : levelOf(skill));

/** The cells are sorted, so that a bar fills from the left. In a narrow window, they have no gaps. */
export function renderDomainBars(
  skills: readonly RatedSkill[],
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
      .map(classifyCell)
      .sort((a, b) => cellKinds.indexOf(a) - cellKinds.indexOf(b))
      .map((kind) => renderCell(kind, theme));
    const label = fitToWidth(labels[y] ?? '', labelWidth);
    const start = row.domain === selected ? `${renderMark('selected', theme)} ${theme.selected(label)}` : `  ${label}`;
    return `${start}  ${cells.join(gap)}`;
  });
}

export function renderBarLegend(skills: readonly RatedSkill[], style: TextStyle): string {
  const lost = skills.some(({ hasLostPoints }) => hasLostPoints) ? (['lostPoints'] as const) : [];
  return [...skillLevels, ...lost].map((kind) => renderNamedCell(kind, style)).join('  ');
}
