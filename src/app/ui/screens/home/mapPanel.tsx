// The Skills panel: five rows of cells, or in the wide layout five columns with the name of every skill.
import { isProven } from '#practice/study/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { Panel } from '../../frame/panel.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import { renderBar, renderMark } from '../../text/glyphs.ts';
import {
  type DomainRow,
  describeMap,
  formatProvenShare,
  formatShortName,
  groupByDomain,
  type MapSkill,
  measureMap,
  renderMapLegend,
  renderMapRows,
  renderSkillCell,
} from '../../text/skillMap.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { alignLeftRight, alignRight, fitToWidth } from '../../text/width.ts';

interface MapProps {
  skills: readonly MapSkill[];
  selected: MapSkill | undefined;
  onSelect(skill: MapSkill): void;
  isFocused: boolean;
  hasNames?: boolean;
  hasLegend: boolean;
}

const columnGap = 3;
const shareWidth = 13;
/** The name of a domain, its bar, and a blank row. */
const headingRows = 3;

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
  const { theme, translations, width } = style;
  const title = theme.strong(translations.format(`home.domains.${domain}`));
  const bar = renderBar(skills.filter(isProven).length / skills.length, width - shareWidth, theme, theme.success);
  return [
    title,
    alignLeftRight(bar, theme.quiet(formatProvenShare(skills, translations)), width),
    '',
    ...skills.map((skill) => {
      const [cell, name] = [renderSkillCell(skill, theme), formatShortName(translations, skill)];
      if (skill === selected) return `${fitToWidth(cell, 2)}${renderMark('selected', theme)}${theme.selected(name)}`;
      return fitToWidth(cell, 3) + (skill.state === 'not-started' ? theme.quiet(name) : name);
    }),
  ];
}

function MapContent({ skills, selected, onSelect, hasNames, hasLegend }: MapProps) {
  const { size } = useApp();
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
    const { labelWidth, cellWidth } = measureMap(style.width);
    const skill = hasNames
      ? domains[Math.floor(x / (width + columnGap))]?.skills[y - headingRows]
      : domains[y]?.skills[Math.max(0, Math.round((x - labelWidth) / cellWidth))];
    if (skill) onSelect(skill);
  };
  const legend = hasNames ? alignRight(renderMapLegend(style), style.width) : `  ${renderMapLegend(style)}`;
  const rows = hasNames ? renderColumns() : renderMapRows(skills, style, selected?.id);
  // In a short window, the blank row separates the legend from the footer instead.
  const ending = size.rows > 24 ? ['', legend] : [legend];
  return (
    <Region onClick={click}>
      <Lines lines={hasLegend ? [...rows, ...ending] : rows} />
    </Region>
  );
}

export function MapPanel(props: MapProps) {
  const app = useApp();
  const note = describeMap(props.skills, app.deps.translations);
  return (
    <Panel title={app.translate('map.title')} note={note} isFocused={props.isFocused} fills={props.hasNames}>
      <MapContent {...props} />
    </Panel>
  );
}
