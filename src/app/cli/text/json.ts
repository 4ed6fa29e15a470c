// The `--json` output of `check`, `task` and `labs`. These fields are a public interface (docs/scripting.md).
import {
  checkStatusOf,
  type Lab,
  maxPointsOf,
  taskHosts,
  withLimitNote,
  withLocalPaths,
} from '#practice/labs/index.ts';
import {
  type DiagnosedScore,
  isFinalCheck,
  type LabSummary,
  listManualSteps,
  type OpenLab,
} from '#practice/session/index.ts';
import { labPageAt } from '#practice/session/labs/steps.ts';
import type { SideEffect } from '#practice/sideEffects/types.ts';
import { loadTranslations } from '../../content/translations.ts';
import { diagnosisFields } from '../../ui/text/diagnosis.ts';
import { sideEffectFields } from '../../ui/text/sideEffects.ts';
import { listLinkedPages } from '../../ui/text/task.ts';
import { withLocalFindings, withShellPaths } from './localPaths.ts';
import { pageMarkdown } from './stepText.ts';

export type ExplainedScore = DiagnosedScore & { sideEffects?: readonly SideEffect[] };

export const toJson = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;

export const labFields = ({ id, title, domain, competency, difficulty, minutes, source }: Lab) => ({
  id,
  title,
  ...(source
    ? { domain: null, competency: null, difficulty: null, minutes: null }
    : { domain, competency, difficulty, minutes }),
});

/** The additional fields of a lab that has steps. `step` is null on the closing page. */
export const stepFields = ({ steps }: OpenLab) =>
  steps && {
    step: steps.isFinished ? null : steps.page,
    steps: steps.count,
    finished: steps.isFinished,
    skipped: steps.skipped,
  };

const setupFields = (steps: OpenLab['steps']) =>
  steps && {
    output: steps.setup.output,
    problems: steps.setup.problems.map(({ file, line = null, reason, output }) => ({ file, line, reason, output })),
  };

/** In a lab with steps, `open` is at the step that was checked, and `after` is the lab afterward. */
export function scoreFields(score: ExplainedScore, open: OpenLab, after = open): object {
  const { lab, timeUsed } = open;
  const checks = score.results.map((result) => {
    const { id, title, weight, points, passed, why, findings } = withLocalFindings(withLimitNote(result), (text) =>
      withShellPaths(text, lab),
    );
    return {
      id,
      title,
      items: result.items ?? [],
      after: result.after ?? [],
      status: checkStatusOf(result),
      passed,
      points,
      weight,
      findings: findings.map(({ expected, found }) => ({ expected, found })),
      why: why ?? null,
      cause: result.cause ?? null,
      ...(result.kind === 'script' ? { output: result.output ?? '' } : {}),
    };
  });
  return {
    lab: lab.id,
    points: score.points,
    maxPoints: maxPointsOf(score),
    passed: score.passed,
    time: timeUsed,
    checks,
    ...diagnosisFields(score.diagnosis, loadTranslations('en')),
    ...(score.hasStoppedEarly && { diagnosisStoppedEarly: true }),
    ...sideEffectFields(score.sideEffects, loadTranslations('en')),
    notGraded: score.left ?? [],
    verify: score.left && listManualSteps(lab, score),
    ...stepFields(open),
    finished: after.steps?.isFinished,
    setup: after.steps?.page === open.steps?.page ? undefined : setupFields(after.steps),
  };
}

export const scoreJson = (score: ExplainedScore, open: OpenLab, after = open): string =>
  toJson(scoreFields(score, open, after));

export function taskJson(open: OpenLab): string {
  const { lab, directory, steps } = open;
  return toJson({
    ...labFields(lab),
    namespace: lab.namespace ?? null,
    hosts: taskHosts(lab),
    task: steps ? pageMarkdown(open) : withLocalPaths(lab.task, lab),
    docs: listLinkedPages(lab.docs),
    directory,
    ...(isFinalCheck(open) && { finalCheck: true }),
    ...stepFields(open),
    ...(steps && {
      stepTitle: labPageAt(lab, steps.page)?.title ?? null,
      intro: pageMarkdown(open, 0),
      setup: setupFields(steps),
    }),
    ...(lab.source && { warnings: lab.source.warnings, missing: lab.source.missing }),
  });
}

export const labsJson = (labs: readonly LabSummary[]): string =>
  toJson(
    labs.map(({ lab, state, record }) => ({
      ...labFields(lab),
      anywhere: lab.anywhere ?? false,
      state,
      best: record && record.checks > 0 ? record.best : null,
      fastest: record?.fastest ?? null,
    })),
  );
