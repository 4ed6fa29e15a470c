// cka-lab check: grades the current lab. Exits with 0 only if every graded check passes.
import { joinLines } from '#lib/strings.ts';
import { isSolvingScore, type LabScore } from '#practice/labs/index.ts';
import type { Session } from '#practice/session/index.ts';
import {
  type ClusterSelection,
  isRealLabActive,
  openRealLabs,
  openServerOfLab,
  withKubectlErrors,
} from '../../remote/labs.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { isStdoutTerminal, showStatus, writeError, writeOut } from '../../system/stdio.ts';
import { formatRelatedPages } from '../text/docsText.ts';
import { type ExplainedScore, scoreJson } from '../text/json.ts';
import { describeStrayFiles } from '../text/localPaths.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { describeCheckResult } from '../text/resultText.ts';
import { formatLabScore, formatRemarks } from '../text/scoreText.ts';
import { formatSetupReport, formatStepCheck } from '../text/stepText.ts';
import type { AddCommand } from './types.ts';

interface CheckOptions extends ClusterSelection {
  json?: boolean;
  verbose?: boolean;
}

export const verboseDescription = 'print every check with its points, as when the output is redirected';

export const isBriefOutput = ({ verbose }: CheckOptions): boolean => !verbose && isStdoutTerminal();

/** Takes longer than the verdict, which is already saved. The user can therefore interrupt it. */
function explainScore({ reviews }: Session, score: LabScore): ExplainedScore {
  // The output of a pipeline would be mixed with the temporary line.
  const show = isStdoutTerminal() ? showStatus : () => {};
  show(score.passed ? 'Looking for side effects...' : 'Looking for the cause...');
  try {
    return { ...reviews.addDiagnosis(score), sideEffects: reviews.findSideEffects(score) };
  } finally {
    show('');
  }
}

/** `describe` returns the note below the score, which may be empty. */
export function printScore(
  session: Session,
  verdict: LabScore,
  options: CheckOptions,
  open = session.opened(),
  describe = describeCheckResult,
  isSubmitted = false,
): void {
  const style = detectOutputStyle();
  const { json } = options;
  const isBrief = isBriefOutput(options);
  if (!json) writeOut(formatLabScore(verdict, open, style, isBrief));

  const score = explainScore(session, verdict);
  process.exitCode = score.passed ? 0 : 1;
  if (json) {
    writeOut(scoreJson(score, open));
    return;
  }
  const note = describe(session, open, isSolvingScore(score));
  const paragraphs = [
    formatRemarks(score, style, isBrief, isSubmitted),
    note && `${formatUserMessage(note, style.width)}\n`,
  ];
  writeOut(paragraphs.filter(Boolean).join('\n'));
  if (!isBrief && !score.passed && !score.concealed) writeOut(formatRelatedPages(session.pages.for(open.lab), style));
}

function checkStep(session: Session, { json }: CheckOptions): void {
  const style = detectOutputStyle();
  const setup = session.leaveIntro();
  if (!json) writeOut(formatSetupReport(setup, style));

  const before = session.opened();
  const score = session.check();
  const after = session.opened();
  writeOut(json ? scoreJson(score, before, after) : formatStepCheck(score, before, after, style));
  process.exitCode = score.passed ? 0 : 1;
}

function checkOnRealCluster(options: CheckOptions): void {
  const { session, labs } = openRealLabs();
  const writeProgress = options.json ? writeError : writeOut;
  const score = withKubectlErrors(() =>
    session.check(labs.graded(openServerOfLab(labs, options), (text) => writeProgress(`${text}\n`))),
  );
  printScore(session, score, options);
}

export const check: AddCommand = (program) => {
  program
    .command('check')
    .description('grade the current lab or step (exits with 0 only if all checks pass)')
    .option('--kubeconfig <file>', 'grade the lab on the real cluster in this kubeconfig')
    .option('--context <name>', 'context to use from the kubeconfig')
    .option('--verbose', verboseDescription)
    .option('--json', 'print the result as JSON')
    .action((options: CheckOptions) => {
      if (options.kubeconfig !== undefined || isRealLabActive()) return checkOnRealCluster(options);
      const session = openSession();
      if (session.opened().steps) checkStep(session, options);
      else printScore(session, session.check(), options);
      (options.json ? writeError : writeOut)(joinLines(describeStrayFiles(session.opened())));
    });
};
