// The list of available exams and previous attempts.

import { useState } from 'react';
import { hardExam } from '#practice/labs/index.ts';
import type { ExamRecord } from '#practice/progress/index.ts';
import { placementTest } from '#practice/progress/study/index.ts';
import type { ExamOptions, ExamSummary } from '#practice/session/index.ts';
import { formatLocalTime } from '../../../system/localTime.ts';
import type { App, AppScreen } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import type { ListRow } from '../../frame/list.tsx';
import { ListScreen } from '../../frame/listScreen.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { renderMark } from '../../text/glyphs.ts';
import { describeExamScore, formatReportTitle, hasVerdict } from '../../text/report.ts';
import { formatExamTitle } from '../../text/titles.ts';
import { alignRight } from '../../text/width.ts';
import { startExam } from '../exam/actions.ts';
import { openTest } from '../lab/start.ts';
import { resultsScreen } from '../results/exam.tsx';
import { formatPracticeMode, listSectionFooter, practiceModeAction } from './actions.ts';

type Item = 'draw' | 'test' | ExamSummary | ExamRecord;

const generatedMinutes = [30, 60, 120];

/** The generated exam comes first, once for each length. The custom exam stands for the random one. */
const listOffers = (offers: readonly ExamSummary[]): ExamSummary[] => [
  ...offers
    .filter(({ id }) => id === 'generated')
    .flatMap((offer) => generatedMinutes.map((minutes) => ({ ...offer, minutes }))),
  ...offers.filter(({ id }) => id !== 'generated' && id !== 'random'),
];

const optionsOf = ({ id, minutes }: ExamSummary): ExamOptions => (id === 'generated' ? { minutes } : {});

function offerRow(app: App, item: ExamSummary): ListRow<Item> {
  const { id, unseen, best, minutes } = item;
  const time = app.translate('app.minutes', { count: minutes });
  if (id === 'generated') return { cells: [formatExamTitle(app.deps.translations, item), '', time], item };
  const state =
    unseen || best !== undefined
      ? app.translate(`exam.list.${unseen ? 'unseen' : 'best'}`, { best: Math.floor(best ?? 0) })
      : '';
  return { cells: [formatExamTitle(app.deps.translations, item), state, time], item };
}

function recordRow({ theme, deps: { translations } }: App, item: ExamRecord): ListRow<Item> {
  const isPassed = item.score >= item.pass;
  const result = `${describeExamScore(item, isPassed, translations)} ${alignRight(formatClockDuration(item.time), 8)}`;
  return {
    item,
    cells: [`${formatLocalTime(item.at)}  ${formatReportTitle(item, translations)}`, result],
    mark: hasVerdict(item) ? renderMark(isPassed ? 'passed' : 'failed', theme) : undefined,
    isSpanning: true,
  };
}

function describeItem(app: App, item: Item): string {
  if (item === 'draw') return app.translate('exam.list.about.custom');
  if (item === 'test') return app.translate('exam.list.about.test');
  if ('score' in item) return app.translate('exam.list.about.report');

  const { id, tasks, there = 0, unseen } = item;
  if (id === hardExam.id) return app.translate('exam.list.about.hard', { tasks: hardExam.tasks });

  const fixedOrReplaced = tasks === there ? 'fixed' : 'replaced';
  const name = tasks === undefined ? id : unseen ? 'unseen' : fixedOrReplaced;
  const about = app.translate(`exam.list.about.${name}`, { tasks: tasks ?? 0, count: (tasks ?? 0) - there });
  return id === placementTest.id
    ? about
    : `${about} ${app.translate('exam.intro')} ${app.translate('exam.closedDocs')}`;
}

/** Continues the test that is in progress, or else starts the one that `cka-lab test` would. */
function startTest(app: App): void {
  const open = app.session.current();
  openTest(app, open?.kind === 'test' ? open.lab : app.session.progress.pickTest().task);
}

function Exams({ offers, records }: { offers: readonly ExamSummary[]; records: readonly ExamRecord[] }) {
  const app = useApp();
  const [practice, setPractice] = useState(false);
  const open = (selected: Item): void => {
    if (selected === 'draw') app.navigate('draw');
    else if (selected === 'test') app.busy(app.translate('app.opening'), () => startTest(app));
    else if ('score' in selected)
      app.show(resultsScreen(app, app.session.exam.report(records.indexOf(selected) + 1), true));
    else startExam(app, selected.id, selected.minutes, { ...optionsOf(selected), practice });
  };
  const rows: ListRow<Item>[] = [
    ...offers.map((offer) => offerRow(app, offer)),
    { cells: [app.translate('exam.list.test')], item: 'test' },
    { cells: [app.translate('exam.list.custom')], item: 'draw' },
    ...(records.length > 0 ? [{ cells: [] }, { cells: [app.translate('report.previous')] }] : []),
    ...records.map((record) => recordRow(app, record)).reverse(),
  ];
  return (
    <ListScreen
      section="exams"
      title={app.translate('actions.sections.exams.label')}
      note={formatPracticeMode(app, practice)}
      columns={['fill', 'right', 'right']}
      rows={rows}
      onOpen={open}
      actions={() => [practiceModeAction(() => setPractice(!practice)), ...listSectionFooter(app)]}
      upcoming={(item) =>
        typeof item === 'object' && 'id' in item
          ? { kind: 'exam', id: item.id, options: { ...optionsOf(item), drawnAt: app.upcoming.drawnAt } }
          : undefined
      }
      describe={(item) => describeItem(app, item)}
    />
  );
}

export function examsScreen({ session: { exam } }: App): AppScreen {
  const offers = listOffers(exam.offers());
  const records = exam.reports();
  return { view: () => <Exams offers={offers} records={records} /> };
}
