// Proves the text that a user sees: it is rendered, read back and typed into a copy, which must then score 100 points.
import type { Cluster } from '#cluster/index.ts';
import { defaultLanguage } from '#practice/i18n/index.ts';
import type { WalkthroughStep } from '#practice/session/labs/solution.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { deriveWalkthrough } from '#practice/walkthrough/derive.ts';
import { startingTerminalOf, typeActions } from '#practice/walkthrough/typing.ts';
import { loadTranslations } from '../../content/translations.ts';
import { createTheme } from '../../ui/text/theme.ts';
import { renderWalkthrough } from '../../ui/text/walkthrough.ts';
import { stripStyles } from '../../ui/text/width.ts';
import type { ProofRuns } from '../runs.ts';
import { describeFindings, expectations, type LabProofResult } from '../scriptProof.ts';
import { reviewWalkthrough } from './conventions.ts';
import { readWalkthrough } from './readBack.ts';

/** A slow user first tries things that leave no trace in the task, and is then away for a while. */
const slowly = {
  commands: 'kubectl create configmap scratch; kubectl get pods -A; kubectl delete configmap scratch',
  idleMs: 8 * 60_000,
  pauseMs: 15_000,
};

export const typingSpeeds = ['at once', 'slowly'] as const;

export type TypingSpeed = (typeof typingSpeeds)[number];

const formatWalkthrough = (steps: readonly WalkthroughStep[]): string[] =>
  renderWalkthrough(steps, { width: 80, theme: createTheme(0), translations: loadTranslations(defaultLanguage) }).map(
    stripStyles,
  );

/** Types the text into a cluster that is in the lab's starting state. Returns why it could not be followed. */
function typeWalkthrough(cluster: Cluster, text: readonly string[], speed: TypingSpeed): string[] {
  if (speed === 'at once') return typeActions(cluster, readWalkthrough(text));
  runScript(cluster, slowly.commands, startingTerminalOf(cluster.state));
  cluster.advance(cluster.now + slowly.idleMs);
  return typeActions(cluster, readWalkthrough(text), slowly.pauseMs);
}

const derived = new WeakMap<ProofRuns, ReturnType<typeof deriveWalkthrough>>();

export const nameWalkthroughProof = (speed: TypingSpeed): string => `the walkthrough, typed ${speed}`;

export function proveWalkthrough(runs: ProofRuns, speed: TypingSpeed): LabProofResult {
  const { lab } = runs;
  const walkthrough = derived.getOrInsertComputed(runs, () => deriveWalkthrough(lab, runs.fork().cluster));
  // A lab's own users get the script if its walkthrough does not work, so a failure is only a warning.
  const result = {
    name: nameWalkthroughProof(speed),
    expected: expectations.solution.expected,
    isAdvisory: true,
  } as const;
  if (!walkthrough) return { ...result, passed: false, details: ['solution.sh has a syntax error, or does not end'] };

  const transcript = formatWalkthrough(walkthrough.steps);
  const run = runs.fork();
  const obstacles = typeWalkthrough(run.cluster, transcript, speed);
  const score = run.grade();
  const isExempt = lab.exemptions?.some(({ proof }) => proof === 'walkthrough');
  const { problems, mismatches, steps } = walkthrough;
  const weaknesses = [...problems, ...mismatches, ...(isExempt ? [] : reviewWalkthrough(lab, steps))];
  const details = [...obstacles, ...describeFindings(score), ...(speed === 'at once' ? weaknesses : [])];
  return { ...result, points: score.points, passed: score.passed && details.length === 0, details, transcript };
}
