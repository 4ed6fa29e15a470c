// A solution as the user would type it: titled steps with prompts, edits and the output that matters.
import type { DocsLink } from '../labs/index.ts';

export interface TypedLine {
  kind: 'command';
  /** Such as `base$`, or `node01#` for root. */
  prompt: string;
  command: string;
  /** What to change in the editor that the command opens, as `diffEdit` describes it. */
  edit?: string[];
  output: string[];
  /** Names the last line of the output, if it differs in every run and a later command needs it. */
  copied?: string;
  /** The line works only on the base host. With `files`, other lines can depend on its files there. */
  needsBase?: 'line' | 'files';
}

export type WalkthroughAction = TypedLine | { kind: 'wait'; seconds: number };

export interface WalkthroughStep {
  /** Empty for commands that precede the script's first comment. */
  title: string;
  /** Plain text with inline code. */
  note: string;
  docs: DocsLink[];
  /** The step edits the manifest of the API server. */
  restartsApiServer?: true;
  actions: WalkthroughAction[];
}

/** Names a step before the steps are derived, which can drop some. */
export interface StepReference {
  title: string;
  /** The number of earlier steps with the same title. */
  skipped: number;
}

export interface Walkthrough {
  steps: WalkthroughStep[];
  /** What the script's author should fix, such as a command that changes nothing. */
  problems: string[];
  /** The patterns that match no output. Their steps are shown without a note. */
  mismatches: string[];
}

/** Stands for the `copied` output of an earlier command. */
export const formatCopiedValue = (name: string): string => `<the ${name} printed above>`;

export const listTypedLines = (steps: readonly Pick<WalkthroughStep, 'actions'>[]): TypedLine[] =>
  steps.flatMap(({ actions }) => actions.filter((action) => action.kind === 'command'));
