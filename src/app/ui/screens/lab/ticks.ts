// What the lab's screen shows of the latest grade: the marks, the bar, the status, and the help that still applies.
import { useLayoutEffect, useState } from 'react';
import type { LabScore } from '#practice/labs/index.ts';
import { type CheckDiagnosis, type OpenLab, type RevealedHint, rulesOf } from '#practice/session/index.ts';
import type { StagedResult } from '#practice/session/review/index.ts';
import { failsOnlyConstraints, type ItemMark, listItemMarks } from '#practice/session/ticks/marks.ts';
import { type GradedWork, isHintOutdated, updateCheck } from '#practice/session/ticks/outdated.ts';
import type { LiveWork } from '../../../session/liveWork.ts';
import type { App } from '../../context.ts';
import { type MarkName, renderMark, renderSegments } from '../../text/glyphs.ts';
import type { Panes } from '../work/panes.ts';
import type { ShownCheck } from './help.ts';

/** Returns a function that reads what is still true of a check. An outdated check does not come back. */
export function followCheck(
  grader: LiveWork,
  shown: GradedWork,
  staged: StagedResult<CheckDiagnosis>,
): () => LabScore | undefined {
  let score: LabScore | undefined = shown.score;
  return () => {
    score = score && grader.latest && updateCheck({ ...shown, score }, grader.latest, staged.read().diagnosis);
    return score;
  };
}

/** Returns a function that reports whether the hint is outdated. */
export function followHint(grader: LiveWork, { keepsSecret }: OpenLab, hint: RevealedHint): () => boolean {
  const about = { hint, diagnosis: grader.ticks?.readDiagnosis(), keepsSecret: keepsSecret === true };
  const version = grader.ticks?.readChanges()?.version;
  let shown = grader.latest;

  return () => {
    const { latest } = grader;
    // The state for which the hint was chosen may be graded only after the hint has opened.
    if (shown?.changes?.version !== version && latest?.changes?.version === version) shown = latest;
    if (shown === latest) return false;
    return !shown || !latest || isHintOutdated(about, shown, latest);
  };
}

function formatStatus(app: App, { solved, lab }: OpenLab, { latest, isRecovering }: LiveWork): string {
  const format = (mark: MarkName, name: string): string =>
    `${renderMark(mark, app.theme)} ${app.theme.strong(app.translate(`lab.status.${name}`))}`;

  if (!latest) return '';
  if (solved && !latest.score.passed) return format('partial', 'broken');
  if (solved) return format('passed', isRecovering ? 'recovering' : 'solved');
  return !lab.incident && failsOnlyConstraints(latest.score) ? format('partial', 'constraint') : '';
}

/** Scrolls a shortened task to an item when that gets its tick, and back with the next change. */
function useRevealedTick(
  panes: Panes,
  marks: readonly ItemMark[],
  latest: GradedWork | undefined,
  isCheck: boolean,
): void {
  const ticked = marks.flatMap(({ item, status }) => (item && status === 'passed' ? item.number : []));
  const key = JSON.stringify([latest?.changes?.version, ticked]);
  const [known, setKnown] = useState({ key, ticked });

  useLayoutEffect(() => {
    if (key === known.key) return;
    const revealedItem = isCheck ? undefined : ticked.findLast((number) => !known.ticked.includes(number));
    setKnown({ key, ticked });
    panes.change({ revealedItem, ...(revealedItem && { taskFirst: undefined }) });
  });
}

interface Ticks {
  marks: readonly ItemMark[] | undefined;
  bar: string;
  status: string;
}

/** Also closes the help that is outdated. `check` is the user's last one. */
export function useTicks(
  { app, open, panes, grader }: { app: App; open: OpenLab; panes: Panes; grader: LiveWork },
  check: ShownCheck | undefined,
): Ticks {
  const { start, latest } = grader;
  const { lab } = open;
  const scores = { start, latest: latest?.score, checked: check?.score, hasCrosses: Boolean(check?.readCurrent()) };
  const marks = (!rulesOf(open).isGraded && listItemMarks(lab, scores)) || [];

  useRevealedTick(panes, marks, latest, scores.latest === scores.checked);
  useLayoutEffect(() => {
    if (panes.help?.isOutdated?.()) panes.change({ help: undefined, inserted: undefined, focus: undefined });
  });

  const graded = marks.filter(({ isGraded }) => isGraded);
  const ticked = graded.filter(({ status }) => status === 'passed');
  const hasBar = graded.length > 1 && !lab.incident && grader.ticks !== undefined;
  return {
    marks: hasBar || marks.some(({ status }) => status !== 'not scored') ? marks : undefined,
    bar: hasBar ? `${renderSegments(ticked.length, graded.length, 12, app.theme)}  ` : '',
    status: formatStatus(app, open, grader),
  };
}
