// The estimate on the home screen, and the page with its details.
import { useEffect, useState } from 'react';
import type { DailyEstimate, ProgressSnapshot } from '#practice/session/index.ts';
import { dailyMinutesRange, type StudyPlan } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { Panel, panelInset } from '../../frame/panel.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderStanding, renderTrend } from '../../text/estimate.ts';
import { renderMark } from '../../text/glyphs.ts';
import { renderTimeWarning } from '../../text/progress.ts';
import { renderAdvice, renderDomainScore, renderEstimate, renderEvidence, renderGaps } from '../../text/readiness.ts';
import { renderDifference } from '../../text/scales.ts';
import { hangIndent, renderSection, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { fitToWidth } from '../../text/width.ts';

interface EstimateProps {
  snapshot: ProgressSnapshot;
  plan: StudyPlan;
}

const chartHeight = 8;
const daysPerWeek = 7;

/** Empty if the daily time is enough for the remaining labs. It takes one row at 80 columns, and the details say more. */
export function renderTimeShortage({ time }: StudyPlan, { theme, translations, width }: TextStyle): string[] {
  if (!time || time.enough) return [];
  const remedy = time.minutesPerDay > dailyMinutesRange.maximum ? 'date' : 'minutes';
  const text = translations.format(`home.shortage.${remedy}`, { count: time.minutesPerDay });
  return hangIndent(`${renderMark('partial', theme)} `, wrapText(text, width - 2));
}

function renderDetails({ snapshot, plan }: EstimateProps, style: TextStyle): string[] {
  const { readiness } = snapshot;
  const { theme, translations, width } = style;
  const domains = readiness.domains
    .toSorted((a, b) => b.weight - a.weight)
    .map(
      (one) => `  ${fitToWidth(translations.format(`home.domains.${one.domain}`), 23)}${renderDomainScore(one, style)}`,
    );
  const hasPoints = readiness.domains.some(({ expected }) => expected !== null);
  const caution = hasPoints ? wrapText(translations.format('estimate.fewResults'), width).map(theme.quiet) : [];
  return [
    '',
    ...renderEstimate(readiness, { ...style, theme: { ...theme, warning: theme.strong, failure: theme.strong } }),
    ...wrapText(translations.format('progress.uncalibrated'), width),
    ...renderTimeWarning(plan, style),
    ...renderGaps(readiness, style),
    ...renderSection(
      translations.format('estimate.basis'),
      [...renderEvidence(readiness, style), ...renderAdvice(readiness, style)],
      style,
    ),
    ...renderSection(translations.format('result.exam.domains'), [...domains, ...caution], style),
    ...renderSection(
      translations.format('estimate.trend'),
      renderTrend(snapshot.listHistory(), chartHeight, style),
      style,
    ),
  ];
}

export const showEstimateDetails = (app: App, props: EstimateProps): void =>
  app.read({ title: app.translate('estimate.title'), lines: (width) => renderDetails(props, app.textStyle(width)) });

/** Undefined at first, because estimating the earlier days would delay the first frame. */
function usePastEstimates(snapshot: ProgressSnapshot) {
  const [past, setPast] = useState<{ history: DailyEstimate[]; before: number | null }>();
  useEffect(() => {
    if (past) return undefined;
    const read = (): void => setPast({ history: snapshot.listHistory(), before: snapshot.expectedAfter(daysPerWeek) });
    const timer = setTimeout(read);
    return () => clearTimeout(timer);
  }, [snapshot, past]);
  return past;
}

/** The panel of the wide layout, with the change in the last week and the trend. */
export function EstimatePanel({ snapshot, plan, width, height }: EstimateProps & { width: number; height: number }) {
  const app = useApp();
  const { theme } = app;
  const { readiness } = snapshot;
  const { expected, unseen } = readiness;
  const { history, before = null } = usePastEstimates(snapshot) ?? {};
  const inset = panelInset(app.size);
  const style = app.textStyle(width - inset.columns);
  const change =
    expected === null || before === null
      ? ''
      : `${renderDifference(expected - before, theme)} ${theme.quiet(app.translate('estimate.thisWeek'))}`;
  const standing = [...renderStanding(readiness, plan, change, style, true), ...renderTimeShortage(plan, style), ''];
  const trend = history ? renderTrend(history, height - inset.rows - standing.length, style) : [''];
  const note = expected === null ? '' : app.translate('estimate.evidence', { count: unseen.tasks });
  return (
    <Panel title={app.translate('estimate.title')} {...{ note, width, height }}>
      <Region onClick={() => showEstimateDetails(app, { snapshot, plan })}>
        <Lines
          lines={[...standing, ...(trend.length > 0 ? trend : [theme.quiet(app.translate('estimate.noTrend'))])]}
        />
      </Region>
    </Panel>
  );
}
