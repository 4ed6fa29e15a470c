// The detail of the selected skill: its way from learned to proven, and its exercises with the next step selected.
import { useMemo, useState } from 'react';
import type { ProgressSnapshot, SkillDetail } from '#practice/session/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { List } from '../../frame/list.tsx';
import { Panel, panelInset } from '../../frame/panel.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import { formatMonthDay } from '../../text/dates.ts';
import { renderCell } from '../../text/glyphs.ts';
import { renderListRows } from '../../text/listRows.ts';
import type { MapSkill } from '../../text/skillMap.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { formatSkillTitle } from '../../text/titles.ts';
import { widthOf } from '../../text/width.ts';
import { type HomeRow, listSkillRows, markOf } from './rows.ts';

interface SkillChoice {
  skill: MapSkill;
  detail: SkillDetail;
  rows: readonly HomeRow[];
  selected: HomeRow | undefined;
  select(row: HomeRow): void;
}

/** More labs than this are behind one row. */
const maxLabs = 3;

/** Reads the exercises of a skill and keeps the selection among them. */
export function useSkillChoice(snapshot: ProgressSnapshot, skill: MapSkill | undefined): SkillChoice | undefined {
  const app = useApp();
  const [chosen, setChosen] = useState<HomeRow>();
  const [expanded, setExpanded] = useState<MapSkill>();
  const content = useMemo(() => {
    if (!skill) return undefined;
    const detail = snapshot.describeSkill(skill.id);
    const { tutorials, labs, others } = listSkillRows(app, snapshot, skill.id, detail);
    const expand = (): void => {
      setExpanded(skill);
      setChosen(labs[maxLabs]);
    };
    const more: HomeRow = {
      kind: '',
      title: app.translate('map.moreLabs', { count: labs.length - maxLabs }),
      right: '',
      isFinished: true,
      run: expand,
    };
    const all = [...tutorials, ...labs, ...others];
    return {
      skill,
      detail,
      all,
      short: labs.length > maxLabs + 1 ? [...tutorials, ...labs.slice(0, maxLabs), more, ...others] : all,
    };
  }, [app, snapshot, skill]);
  if (!content) return undefined;
  const rows = expanded === skill ? content.all : content.short;
  const selected = rows.find((row) => row === chosen) ?? rows.find(({ isNext }) => isNext) ?? rows[0];
  return { skill: content.skill, detail: content.detail, rows, selected, select: setChosen };
}

const stages = [
  ['learned', 'tutorial'],
  ['practiced', 'lab'],
  ['proven', 'test'],
] as const;

/** The stages that the skill has reached, with their dates if those fit, and what reaches the others. */
function renderStages({ state, dates, step }: SkillDetail, { theme, translations, width }: TextStyle): string {
  const render = (hasDates: boolean): string =>
    stages
      .map(([stage, kind]) => {
        const [date, isNext] = [dates[stage], step?.kind === kind];
        if (date === undefined) {
          const text = translations.format(`map.steps.${stage}`);
          return `${renderCell(stage, theme, true)} ${isNext ? text : theme.quiet(text)}`;
        }
        const shown = stage === 'proven' ? state : stage;
        const name = translations.format(`map.reached.${shown}`);
        const when = hasDates && shown !== 'due' ? ` ${theme.quiet(formatMonthDay(date, translations))}` : '';
        return `${renderCell(shown, theme)} ${shown === state ? theme.strong(name) : name}${when}`;
      })
      .join(theme.quiet(hasDates ? '  →  ' : ' → '));
  return `  ${render(widthOf(render(true)) <= width - 2)}`;
}

interface SkillPanelProps {
  choice: SkillChoice;
  isFocused: boolean;
  /** The outer size. */
  width?: number;
  height: number;
}

function SkillContent({ choice: { detail, rows, selected, select }, isFocused, height }: SkillPanelProps) {
  const app = useApp();
  const style = useTextStyle();
  const inset = panelInset(app.size);
  const available = height - inset.rows;
  const setback = detail.hasLostPoints ? 'lostPoints' : detail.state === 'tried' && 'tried';
  const lost = setback ? [`  ${app.translate(`map.${setback}`)}`] : [];
  const stagesRow = renderStages(detail, style);
  const forms = [[...(inset.columns > 0 ? [] : ['']), stagesRow, ...lost, ''], [stagesRow, ...lost, ''], [stagesRow]];
  const heading =
    forms.find(({ length }) => length + Math.min(7, rows.length) <= available) ?? (available > 1 ? [stagesRow] : []);
  const listHeight = available - heading.length;
  const content = rows.map((item) => ({
    item,
    mark: markOf(app, item),
    isFinished: item.isFinished,
    cells: [item.kind, item.title, item.right],
  }));
  // While the arrow keys move through the map, the list still shows what Enter starts.
  const first = Math.max(0, (selected ? rows.indexOf(selected) : 0) - listHeight + 1);
  return (
    <>
      <Lines lines={heading} />
      {isFocused ? (
        <List rows={content} selected={selected} onSelect={select} height={listHeight} />
      ) : (
        <Lines
          lines={renderListRows({ rows: content }, style.width, style.theme, selected).slice(first, first + listHeight)}
        />
      )}
    </>
  );
}

export function SkillPanel(props: SkillPanelProps) {
  const { choice, isFocused, width, height } = props;
  return (
    <Panel title={formatSkillTitle(useApp().deps.translations, choice.skill)} {...{ isFocused, width, height }}>
      <SkillContent {...props} />
    </Panel>
  );
}
