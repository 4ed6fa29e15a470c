// The Skills panel: five rows of cells, or in the wide layout five columns with the name of every skill.
import { useApp } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { Panel } from '../../frame/panel.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import { renderMark } from '../../text/glyphs.ts';
import {
  type DomainRow,
  formatShortName,
  groupByDomain,
  type MapSkill,
  measureMap,
  renderMapLegend,
  renderMapRows,
  renderSkillCell,
} from '../../text/skillMap.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { fitToWidth } from '../../text/width.ts';

interface MapProps {
  skills: readonly MapSkill[];
  selected: MapSkill | undefined;
  onSelect(skill: MapSkill): void;
  isFocused: boolean;
  hasNames: boolean;
  /** The blank rows below the title line. */
  gap: number;
}

const columnGap = 3;
const headingRows = 1;

/** Returns the skill that an arrow key selects. With `hasNames`, a domain is a column instead of a row. */
export function moveInMap(
  skills: readonly MapSkill[],
  from: MapSkill,
  key: string,
  hasNames: boolean,
): MapSkill | undefined {
  const [horizontal, vertical] = [
    ['left', 'right'],
    ['up', 'down'],
  ].map((pair) => (pair.includes(key) ? 2 * pair.indexOf(key) - 1 : 0));
  const [along = 0, across = 0] = hasNames ? [vertical, horizontal] : [horizontal, vertical];
  if (along !== 0) return skills[skills.indexOf(from) + along];
  const domains = groupByDomain(skills);
  const index = domains.findIndex(({ domain }) => domain === from.domain);
  const target = across === 0 ? undefined : domains[index + across]?.skills;
  return target?.[Math.min(target.length - 1, domains[index]?.skills.indexOf(from) ?? 0)];
}

function renderColumn(
  { domain, skills }: DomainRow<MapSkill>,
  selected: MapSkill | undefined,
  style: TextStyle,
): string[] {
  const { theme, translations } = style;
  return [
    theme.strong(translations.format(`home.domains.${domain}`)),
    ...skills.map((skill) => {
      const cell = renderSkillCell(skill, theme);
      const name = formatShortName(translations, skill);
      if (skill === selected) return `${fitToWidth(cell, 2)}${renderMark('selected', theme)}${theme.selected(name)}`;
      return fitToWidth(cell, 3) + (skill.stars === 0 && !skill.hasLostPoints ? theme.quiet(name) : name);
    }),
  ];
}

function MapContent({ skills, selected, onSelect, hasNames }: MapProps) {
  const style = useTextStyle();
  const domains = groupByDomain(skills);
  const width = Math.floor((style.width + columnGap) / Math.max(1, domains.length)) - columnGap;
  const renderColumns = (): string[] => {
    const columns = domains.map((domain) => renderColumn(domain, selected, { ...style, width }));
    return Array.from({ length: Math.max(0, ...columns.map(({ length }) => length)) }, (_, y) =>
      columns.map((column) => fitToWidth(column[y] ?? '', width)).join(' '.repeat(columnGap)),
    );
  };
  const click = ({ x, y }: { x: number; y: number }): void => {
    const { labelWidth, cellWidth } = measureMap(style.width, skills);
    const skill = hasNames
      ? domains[Math.floor(x / (width + columnGap))]?.skills[y - headingRows]
      : domains[y]?.skills[Math.max(0, Math.round((x - labelWidth) / cellWidth))];
    if (skill) onSelect(skill);
  };
  return (
    <Region onClick={click}>
      <Lines lines={hasNames ? renderColumns() : renderMapRows(skills, style, selected?.id)} />
    </Region>
  );
}

/** The rows of the panel's content. */
export function measureMapRows(skills: readonly MapSkill[], hasNames: boolean): number {
  const domains = groupByDomain(skills);
  return hasNames ? headingRows + Math.max(0, ...domains.map((domain) => domain.skills.length)) : domains.length;
}

export function MapPanel(props: MapProps) {
  const app = useApp();
  return (
    <Panel
      title={app.translate('map.title')}
      note={renderMapLegend(useTextStyle())}
      isFocused={props.isFocused}
      gaps={[1, props.gap]}
    >
      <MapContent {...props} />
    </Panel>
  );
}
