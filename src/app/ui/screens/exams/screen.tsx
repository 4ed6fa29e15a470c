// The list of available exams and previous attempts.
import { useState } from 'react';
import type { ExamSummary, ExamRecord } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { backAction } from '../../frame/actions.ts';
import { useApp, useUpcoming } from '../../frame/hooks.ts';
import { List, type ListRow, selectAction } from '../../frame/list.tsx';
import { Panel } from '../../frame/screen.tsx';
import { Line, Paragraph } from '../../frame/text.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { describeExamScore, formatReportTitle } from '../../text/report.ts';
import { formatExamTitle } from '../../text/titles.ts';
import { alignRight } from '../../text/width.ts';
import { resultsScreen } from '../results/screen.tsx';
import { startExam } from './start.ts';
import { formatLocalTime } from '../../../system/localTime.ts';

type Item = 'draw' | ExamSummary | ExamRecord;

function offerRow(app: App, offer: ExamSummary): ListRow<Item> {
  const { unseen, best, minutes } = offer;
  const state = app.translate(`exam.list.${unseen ? 'unseen' : best === undefined ? 'notTaken' : 'best'}`, {
    best: best ?? 0,
  });
  return {
    text: formatExamTitle(app.deps.translations, offer),
    right: `${app.translate('home.minutes', { count: minutes })}  ${alignRight(state, 16)}`,
    item: offer,
  };
}

function recordRow({ theme, deps }: App, record: ExamRecord): ListRow<Item> {
  const isPassed = record.score >= record.pass;
  const score = (isPassed ? theme.success : theme.failure)(
    describeExamScore(record.score, isPassed, deps.translations),
  );
  return {
    text: `${formatLocalTime(record.at)}  ${formatReportTitle(record, deps.translations)}`,
    right: `${score} ${alignRight(formatClockDuration(record.time), 8)}`,
    item: record,
  };
}

function describeItem(app: App, item: Item): string {
  if (item === 'draw') return app.translate('exam.list.about.custom');
  if ('score' in item) return '';
  const { id, tasks, there = 0, unseen } = item;
  if (tasks === undefined) return app.translate(`exam.list.about.${id}`);
  const name = unseen ? 'unseen' : tasks === there ? 'fixed' : 'replaced';
  return app.translate(`exam.list.about.${name}`, { tasks, count: tasks - there });
}

function Exams({ offers, records }: { offers: readonly ExamSummary[]; records: readonly ExamRecord[] }) {
  const app = useApp();
  const [selected, setSelected] = useState<Item>(offers[0] ?? 'draw');
  const [practice, setPractice] = useState(false);
  const id = selected !== 'draw' && 'id' in selected && selected.id;
  useUpcoming(id ? { kind: 'exam', id, options: { drawnAt: app.upcoming.drawnAt } } : undefined);
  const open = (): void => {
    if (selected === 'draw') app.navigate('draw');
    else if ('score' in selected) app.show(resultsScreen(app.session.exam.report(records.indexOf(selected) + 1)));
    else startExam(app, selected.id, selected.minutes, { practice });
  };
  const actions = [
    { name: 'open', keys: ['enter'], priority: 9, run: open },
    selectAction,
    { name: 'exam.practice', letter: 'p', priority: 5, run: () => setPractice(!practice) },
    backAction(() => app.navigate('home'), 'home'),
  ];
  const rows: ListRow<Item>[] = [
    ...offers.map((offer) => offerRow(app, offer)),
    { text: app.translate('exam.list.custom'), item: 'draw' },
    ...(records.length > 0 ? [{ text: '' }, { text: app.translate('report.previous') }] : []),
    ...records.map((record) => recordRow(app, record)).reverse(),
  ];
  return (
    <Panel title={app.translate('exam.title.list')} actions={actions}>
      <Paragraph marginY={1}>{app.translate('exam.intro')}</Paragraph>
      <Line marginBottom={1}>{`[${practice ? 'x' : ' '}] ${app.translate('exam.practiceMode')}`}</Line>
      <List rows={rows} selected={selected} onSelect={setSelected} />
      <Paragraph marginTop={1}>{describeItem(app, selected)}</Paragraph>
    </Panel>
  );
}

export function examsScreen({ session: { exam } }: App): AppScreen {
  const [offers, records] = [exam.offers(), exam.reports()];
  return { view: () => <Exams offers={offers} records={records} /> };
}
