// The skills of one domain by name, with their levels and their open losses.
import { levelOf } from '#practice/progress/study/index.ts';
import type { LossView } from '#practice/session/index.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { List, type ListRow } from '../../frame/list.tsx';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { firstVisibleRow } from '../../frame/scrollView.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderCell } from '../../text/glyphs.ts';
import { renderNamedCell } from '../../text/levels.ts';
import { renderListRows } from '../../text/listRows.ts';
import { describeNextStep } from '../../text/losses.ts';
import { formatReportedTitle } from '../../text/report.ts';
import { findFirstSkill, groupByDomain, type RatedSkill } from '../../text/skillBars.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { formatSkillTitle } from '../../text/titles.ts';
import { widthOf } from '../../text/width.ts';
import type { SkillSelection } from './domainPanel.tsx';

interface SkillListProps extends SkillSelection {
  selected: RatedSkill;
  isFocused: boolean;
  width: number;
  height: number;
}

interface SkillEntry {
  skill: RatedSkill;
  loss?: LossView;
}

const columns = ['fill', 'right', 'left'] as const;

/** Each skill, followed by its open losses. */
const listEntries = (skills: readonly RatedSkill[], losses: readonly LossView[]): SkillEntry[] =>
  skills.flatMap((skill) => [
    { skill },
    ...losses.filter((loss) => loss.skills[0] === skill.id).map((loss) => ({ skill, loss })),
  ]);

/** The rows of the panel for the largest domain. */
export const measureSkillList = ({ skills, losses }: SkillSelection): number =>
  panelRows + Math.max(0, ...groupByDomain(skills).map((row) => listEntries(row.skills, losses).length));

/** A loss has no level, so its row spans that column. */
function toRow(entry: SkillEntry, style: TextStyle): ListRow<SkillEntry> {
  const { skill, loss } = entry;
  const { translations } = style;
  if (loss)
    return {
      item: entry,
      cells: [`  ${formatReportedTitle(loss)}`, describeNextStep(loss, translations)],
      isSpanning: true,
    };

  const mark = skill.hasLostPoints ? renderCell('lostPoints', style.theme) : '';
  return { item: entry, cells: [formatSkillTitle(translations, skill), mark, renderNamedCell(levelOf(skill), style)] };
}

export function SkillList(props: SkillListProps) {
  const { skills, losses, planned, selected, selectedLoss, onSelect, isFocused, width, height } = props;
  const app = useApp();
  const { theme } = app;
  const style = app.textStyle(width);
  const domains = groupByDomain(skills);
  const index = domains.findIndex(({ domain }) => domain === selected.domain);
  const own = domains[index] ?? { domain: selected.domain, skills: [selected] };

  const turn = (step: number): void => {
    const row = domains.at((index + step) % domains.length);
    onSelect((row && findFirstSkill(row, planned)) ?? selected);
  };
  useKeys(({ name }) => {
    if (name === 'left' || name === 'right') turn(name === 'left' ? -1 : 1);
  });

  const chooser = `← ${theme.strong(app.translate(`home.domains.${own.domain}`))} →`;
  const entries = listEntries(own.skills, losses);
  const current = entries.find(({ skill, loss }) => skill === selected && loss === selectedLoss);
  const rows = entries.map((entry) => toRow(entry, style));
  const listHeight = height - panelRows;
  const first = firstVisibleRow(rows.length, listHeight, current ? entries.indexOf(current) : 0);
  const select = ({ skill, loss }: SkillEntry): void => onSelect(skill, loss);

  /** A focused list handles the clicks on its rows itself. */
  const click = ({ x, y }: { x: number; y: number }): void => {
    const entry = y >= panelRows ? entries[first + y - panelRows] : undefined;
    if (entry) select(entry);
    else if (y === panelRows - 1) turn(x < width - widthOf(chooser) / 2 ? -1 : 1);
  };

  return (
    <Region onClick={click} flexShrink={0}>
      <Panel title={app.translate('map.title')} note={chooser} isFocused={isFocused} width={width} height={height}>
        {isFocused ? (
          <List rows={rows} columns={columns} selected={current} onSelect={select} height={listHeight} />
        ) : (
          <Lines lines={renderListRows({ rows, columns }, width, theme, current).slice(first, first + listHeight)} />
        )}
      </Panel>
    </Region>
  );
}
