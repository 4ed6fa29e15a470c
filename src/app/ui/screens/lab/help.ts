// The help panels of a lab: the last check, and the hints.

import { formatDiagnosis } from '#practice/diagnosis/phrases.ts';
import type { RepairStep } from '#practice/diagnosis/types.ts';
import { type CheckResult, checkStatusOf, type LabScore } from '#practice/labs/index.ts';
import { groupByItem, type ItemResult } from '#practice/labs/items/results.ts';
import { type CheckPassages, listLostPassages } from '#practice/session/exams/passages.ts';
import { findEvidenceLine } from '#practice/session/hints/evidence.ts';
import { assembleHint, type HintPointer, namePassageWithTerm } from '#practice/session/hints/text.ts';
import {
  type CheckDiagnosis,
  type Diagnosis,
  type OpenLab,
  printable,
  type RevealedHint,
} from '#practice/session/index.ts';
import type { StagedResult } from '#practice/session/review/index.ts';
import { nameKeyFor } from '../../../system/keyNames.ts';
import type { App } from '../../context.ts';
import { listCheckNotes, renderRepairStep, renderText } from '../../text/diagnosis.ts';
import { type MarkName, renderMark, renderSegments } from '../../text/glyphs.ts';
import { renderItemNumber, renderItemRow } from '../../text/items.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { alignLeftRight, stripStyles, widthOf } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { listShownResults, maxFindings, mergeRepeatedFindings, renderLabeled } from '../pager/checks.ts';
import {
  isRepeatedFailure,
  listItemFailures,
  renderFindings,
  renderKnownCause,
  renderRepeatedFailures,
} from '../pager/failures.ts';
import { type HelpPart, optionalRank } from '../work/fit.ts';
import { renderProse } from '../work/help.ts';
import type { HelpContent } from '../work/panes.ts';

const isFailed = (result: CheckResult): boolean => checkStatusOf(result) === 'failed';

export const formatCheckCount = (app: App, results: readonly { passed: boolean }[]): string =>
  app.translate('check.count', { passed: results.filter(({ passed }) => passed).length, count: results.length });

interface CheckListOptions {
  /** A diagnosis says more than what a check has expected and found. */
  isDiagnosed: boolean;
  hasPoints?: boolean;
  /** Set to name the passage of Docs for each lost item. */
  passages?: CheckPassages | undefined;
}

export const renderLostPassages = (
  passages: CheckPassages | undefined,
  results: readonly CheckResult[],
  style: TextStyle,
): string[] =>
  listLostPassages(passages, results).flatMap((passage) =>
    renderLabeled('report.columns.docs', namePassageWithTerm(passage), style),
  );

/** Lists the failed checks, and counts the others. If none has failed, it lists all. */
export function renderChecks(
  results: readonly CheckResult[],
  { isDiagnosed, hasPoints, passages }: CheckListOptions,
  style: TextStyle,
): HelpPart[] {
  const { theme, width, translations } = style;
  const renderRow = (mark: MarkName, title: string, group: readonly CheckResult[]): string[] => {
    const sum = (field: 'points' | 'weight'): number =>
      Math.floor(group.reduce((total, result) => total + result[field], 0));
    const [first = '', ...more] = hangIndent(
      `${renderMark(mark, theme)} `,
      wrapText(printable(title), width - (hasPoints ? 10 : 2)),
    );
    return [
      hasPoints ? alignLeftRight(first, `${sum('points')}${theme.quiet(`/${sum('weight')}`)}`, width) : first,
      ...more,
    ];
  };
  const failed = mergeRepeatedFindings(results).filter(isFailed);
  if (failed.length === 0)
    return results.map((result, i) => ({ lines: renderRow('passed', result.title, [result]), rank: i }));

  const listed = failed.filter((result, i) => i === 0 || !isRepeatedFailure(result));
  const others = results.filter((result) => !isFailed(result));
  const mark = others.some((result) => checkStatusOf(result) === 'passed') ? 'passed' : 'none';
  return [
    ...listed.flatMap((result, i): HelpPart[] => {
      const details = [
        { lines: renderFindings(result, style)[0] ?? [], rank: i === 0 ? 0 : optionalRank },
        { lines: renderKnownCause([result], style), rank: i === 0 ? 1 : optionalRank + 1 },
      ];
      return [
        { lines: renderRow('failed', result.title, [result]), rank: i === 0 ? 0 : 3 },
        ...(isDiagnosed ? [] : details),
        { lines: renderLostPassages(passages, [result], style), rank: optionalRank },
      ];
    }),
    { lines: renderRepeatedFailures(failed.length - listed.length, style), rank: 3 },
    {
      lines:
        others.length > 0
          ? renderRow(
              mark,
              translations.format(mark === 'none' ? 'check.othersDeferred' : 'check.others', { count: others.length }),
              others,
            )
          : [],
      rank: 4,
    },
  ];
}

/** Lists the task's items, and the findings of the failed ones. `total` is what the whole task is worth. */
export function renderItems(
  rows: readonly ItemResult[],
  { concealed = {}, total, isDiagnosed, passages }: Pick<LabScore, 'concealed'> & CheckListOptions & { total: number },
  style: TextStyle,
): HelpPart[] {
  const inner = { ...style, width: style.width - 3 };
  const failures = listItemFailures(rows, { concealed }, style);
  const [first] = failures.keys();

  return rows.flatMap((row): HelpPart[] => {
    const details = (failures.get(row) ?? []).map((result, i) => ({
      lines: (renderFindings(result, inner, row)[0] ?? []).map((line) => `   ${line}`),
      rank: row === first && i === 0 && !isDiagnosed ? 1 : optionalRank,
    }));
    const rank = row === first ? 0 : row.status === 'failed' ? 2 : 3;
    const passage = renderLostPassages(passages, row.results, inner).map((line) => `   ${line}`);
    return [{ lines: renderItemRow(row, style, total), rank }, ...details, { lines: passage, rank: optionalRank }];
  });
}

function renderCause(diagnosis: Diagnosis, style: TextStyle): string[] {
  const inner = { ...style, width: style.width - 2 };
  const lines = formatDiagnosis(diagnosis, style.translations).flatMap((text) => renderText(text, inner));
  return hangIndent(`${renderMark(diagnosis.kind === 'unfinished' ? 'link' : 'cause', style.theme)} `, lines);
}

/** Announces a diagnosis while it is being searched for. */
export const renderPendingDiagnosis = (app: App, staged: StagedResult<unknown>): HelpPart[] =>
  staged.nextJob() ? [{ lines: [`${renderMark('link', app.theme)} ${app.translate('lab.findingCause')}`] }] : [];

/** The findings of the first crossed item, and then those of the others. The task above has the text of the items. */
function renderCrossedItems(
  rows: readonly ItemResult[],
  score: LabScore,
  isDiagnosed: boolean,
  style: TextStyle,
): HelpPart[] {
  const crossed = [...listItemFailures(rows, score, style)];
  const listed = crossed.filter(([, results]) => results.length > 0);

  const parts = listed.flatMap(([row, results], i): HelpPart[] => {
    const [first = [], ...more] = results.flatMap((result) => renderFindings(result, style, row).slice(0, maxFindings));
    return [
      { lines: [renderItemNumber(row, style), ...first], rank: i === 0 ? 0 : optionalRank },
      ...more.map((lines) => ({ lines, rank: optionalRank })),
      { lines: isDiagnosed ? [] : renderKnownCause(results, style), rank: i === 0 ? 1 : optionalRank },
    ];
  });
  const waiting = rows.filter(({ after }) => after).map((row) => renderItemNumber(row, style));
  const repeated = renderRepeatedFailures(crossed.length - listed.length, style);

  return [...parts, { lines: [...repeated, ...waiting], rank: optionalRank }];
}

export interface ShownCheck {
  score: LabScore;
  /** The lab as it was right after grading. */
  open: OpenLab;
  diagnosis: StagedResult<CheckDiagnosis>;
  /** What is still true of `score`, if the user has continued to work. */
  readCurrent(): LabScore | undefined;
}

function formatCheckNote(app: App, task: string, { results }: LabScore): string {
  const rows = groupByItem(task, results);
  const graded = rows?.filter(({ item }) => item && results.some(({ items }) => items?.includes(item.number)));
  const count = formatCheckCount(app, graded?.map(({ status }) => ({ passed: status === 'passed' })) ?? results);

  return `${renderMark(results.some(({ passed }) => passed) ? 'partial' : 'failed', app.theme)} ${count}`;
}

/** Leads with the diagnosis, once it is known. A later item leaves the panel when it is fixed. */
export function checkHelp(app: App, outcome: ShownCheck): HelpContent {
  const { open, diagnosis: staged, readCurrent } = outcome;
  const readScore = (): LabScore => readCurrent() ?? outcome.score;

  return {
    title: app.translate('actions.lab.check.label'),
    get note() {
      return formatCheckNote(app, open.lab.task, readScore());
    },
    namesFailure: true,
    isOutdated: () => !readCurrent(),
    readVersion: () => [!staged.nextJob(), ...readScore().results.map(checkStatusOf)].join(),
    render(style) {
      const score = readScore();
      const rows = groupByItem(open.lab.task, score.results);
      const found = staged.read();
      // The notes count the other failures.
      const isWhole = score.results.filter(isFailed).length === outcome.score.results.filter(isFailed).length;
      const lines = [
        ...(found.diagnosis ? renderCause(found.diagnosis, style) : []),
        ...listCheckNotes(isWhole ? found : {}, style.translations).flatMap((note) =>
          hangIndent('  ', wrapText(note, style.width - 2)),
        ),
      ];
      const cause =
        lines.length > 0 ? [{ lines }, { lines: [''], rank: optionalRank }] : renderPendingDiagnosis(app, staged);

      const isDiagnosed = found.diagnosis !== undefined;
      if (rows) return [...cause, ...renderCrossedItems(rows, score, isDiagnosed, style)];
      return [...cause, ...renderChecks(listShownResults(score, style.translations), { isDiagnosed }, style)];
    },
  };
}

function renderFound(line: string, { width, theme, translations }: TextStyle): string[] {
  const found = `${translations.format('diagnosis.hint.found')} ${printable(line.trim())}`;
  const rows = [
    ...wrapText(found, width - 2).map(theme.strong),
    ...wrapText(translations.format('diagnosis.hint.compare'), width - 2),
  ];
  return hangIndent(`${renderMark('pointer', theme)} `, rows);
}

/** The key of Docs opens the first passage, so each further one has a line without a key. */
function renderPointers(pointers: readonly HintPointer[], { theme, width }: TextStyle): string[] {
  const keyed = pointers.filter((each) => each === pointers.find(({ target }) => target === each.target));
  const blocks = keyed.map(({ target, label }) =>
    wrapSpans(
      [
        { text: `${nameKeyFor(target)} `, style: theme.key },
        { text: label, style: theme.quiet },
      ],
      width,
    ),
  );
  const line = blocks.flat().join('   ');
  const further = pointers.filter((each) => !keyed.includes(each)).flatMap(({ label }) => wrapText(label, width));

  return [...(keyed.length > 0 && widthOf(line) <= width ? [line] : blocks.flat()), ...further.map(theme.quiet)];
}

/** A key goes back, in place of the command that does so outside the app. */
function renderHintStep({ command, ...step }: RepairStep, style: TextStyle): HelpPart {
  if (step.retry === undefined)
    return { lines: renderRepairStep({ ...step, ...(command && { command }) }, style), ...(command && { command }) };

  const offer = style.translations.format('diagnosis.hint.goBack', { key: nameKeyFor('insert') });
  return { lines: [...renderRepairStep(step, style), ...wrapText(offer, style.width)] };
}

/** The name of the action that shows the next hint, if there is one. */
function nameNextHint({ number, of, nextTopic }: RevealedHint): string | undefined {
  if (number >= of) return undefined;
  return nextTopic === 'what' || nextTopic === 'cause' || nextTopic === 'repair' ? `hints.${nextTopic}` : 'hints.next';
}

/** If the hint asks for evidence, the panel says when the user's output has shown it. `earlier` hints follow it. */
export function hintHelp(app: App, hint: RevealedHint, earlier: readonly string[] = []): HelpContent {
  const { number, of, topic, evidence, passage } = hint;
  const { text, actions, repair, pointers } = assembleHint(hint, app.deps.translations);
  const name = app.translate('actions.lab.hint.label');
  const renderHint = (markdown: string, mark: MarkName, style: TextStyle): string[] =>
    hangIndent(`${renderMark(mark, style.theme)} `, [...renderProse(markdown, { ...style, width: style.width - 2 })]);
  const renderIndented = (render: (inner: TextStyle) => string[], style: TextStyle): HelpPart => ({
    lines: render({ ...style, width: style.width - 2 }).map((line) => `  ${line}`),
  });
  const renderEarlier = (markdown: string, style: TextStyle): HelpPart => ({
    lines: ['', ...renderHint(markdown, 'none', style).map((line) => style.theme.quiet(stripStyles(line)))],
    rank: optionalRank,
  });

  let found: string | undefined;
  return {
    title: topic ? `${name}: ${app.translate(`diagnosis.hint.${topic}`)}` : name,
    note: `${renderSegments(number, of, 20, app.theme)} ${number}${app.theme.quiet(`/${of}`)}`,
    series: { key: 'hint', action: nameNextHint(hint) },
    passage,
    retry: repair.find(({ retry }) => retry !== undefined)?.retry,
    namesFailure: true,
    readVersion: () => found,
    onOutput(command, output) {
      const line = evidence && findEvidenceLine(evidence, command, output);
      found = line ?? found;
      return line;
    },
    render: (style) => [
      {
        lines:
          found === undefined
            ? renderHint(text, topic && topic !== 'where' ? 'cause' : 'link', style)
            : renderFound(found, style),
      },
      renderIndented((inner) => (actions ? renderText(actions, inner) : []), style),
      ...repair.map((step) => renderHintStep(step, style)),
      renderIndented((inner) => renderPointers(pointers, inner), style),
      ...earlier.toReversed().map((one) => renderEarlier(one, style)),
    ],
  };
}
