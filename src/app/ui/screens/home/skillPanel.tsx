// The exercises of the selected skill, with the next step selected.
import { useMemo, useState } from 'react';
import { levelOf } from '#practice/progress/study/index.ts';
import type { ProgressSnapshot, SkillDetail } from '#practice/session/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { List } from '../../frame/list.tsx';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderMark } from '../../text/glyphs.ts';
import { renderNamedCell } from '../../text/levels.ts';
import { renderListRows } from '../../text/listRows.ts';
import type { RatedSkill } from '../../text/skillBars.ts';
import { formatSkillTitle } from '../../text/titles.ts';
import { type HomeRow, listSkillRows, toListRows } from './rows.ts';

interface SkillChoice {
  skill: RatedSkill;
  detail: SkillDetail;
  rows: readonly HomeRow[];
  selected: HomeRow | undefined;
  select(row: HomeRow): void;
}

/** More labs than this are behind one row. */
const maxLabs = 3;

/** Reads the exercises of a skill and keeps the selection among them. */
export function useSkillChoice(snapshot: ProgressSnapshot, skill: RatedSkill | undefined): SkillChoice | undefined {
  const app = useApp();
  const [chosen, setChosen] = useState<HomeRow>();
  const [expanded, setExpanded] = useState<RatedSkill>();
  const content = useMemo(() => {
    if (!skill) return undefined;
    const detail = snapshot.describeSkill(skill.id);
    const { losses, tutorials, labs, others } = listSkillRows(app, snapshot, skill.id, detail);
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
    const all = [...losses, ...tutorials, ...labs, ...others];
    return {
      skill,
      detail,
      all,
      short: labs.length > maxLabs + 1 ? [...losses, ...tutorials, ...labs.slice(0, maxLabs), more, ...others] : all,
    };
  }, [app, snapshot, skill]);
  if (!content) return undefined;

  const rows = expanded === skill ? content.all : content.short;
  const selected = rows.find((row) => row === chosen) ?? rows.find(({ isNext }) => isNext) ?? rows[0];
  return { skill: content.skill, detail: content.detail, rows, selected, select: setChosen };
}

function nameAdvice({ losses: [loss], hasLostPoints, hasPassedTest, step }: SkillDetail): string | undefined {
  if (loss && step?.kind !== 'tutorial') return loss.next;
  // Once a lab has followed the lost points, the next step is a test.
  if (hasLostPoints && step?.kind !== 'test') return 'lostPoints';
  return hasPassedTest ? 'passed' : step?.kind;
}

interface SkillPanelProps {
  choice: SkillChoice;
  isFocused: boolean;
  onFocus(): void;
  width: number;
  height: number;
}

export function SkillPanel({
  choice: { skill, detail, rows, selected, select },
  isFocused,
  onFocus,
  width,
  height,
}: SkillPanelProps) {
  const app = useApp();
  const { theme } = app;
  const advice = isFocused && selected === rows.at(-1) ? 'set' : nameAdvice(detail);
  const heading = advice && height > panelRows + 3 ? [theme.quiet(`  ${app.translate(`map.advice.${advice}`)}`)] : [];
  const listHeight = height - panelRows - heading.length;
  // While the arrow keys move through the skills, this shows where the selection will be.
  const pointer = renderMark('pointer', theme);
  const content = toListRows(app, rows).map((row) => (row.item === selected ? { ...row, mark: pointer } : row));
  const first = Math.max(0, (selected ? rows.indexOf(selected) : 0) - listHeight + 1);
  const focusRow = ({ y }: { y: number }): void => {
    const row = rows[first + y];
    if (row) select(row);
    onFocus();
  };
  const style = app.textStyle(width);
  const note =
    renderNamedCell(levelOf(skill), style) + (skill.hasLostPoints ? `  ${renderNamedCell('lostPoints', style)}` : '');
  return (
    <Panel
      title={formatSkillTitle(app.deps.translations, skill)}
      note={note}
      isFocused={isFocused}
      width={width}
      height={height}
    >
      <Lines lines={heading} />
      {isFocused ? (
        <List rows={content} selected={selected} onSelect={select} height={listHeight} />
      ) : (
        <Region onClick={focusRow}>
          <Lines lines={renderListRows({ rows: content }, width, theme).slice(first, first + listHeight)} />
        </Region>
      )}
    </Panel>
  );
}
