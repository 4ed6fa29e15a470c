// Returns what a user reads below the score of a solved task.
import { loadTranslations } from '#app/content/translations.ts';
import type { ProofRun, ProofRuns } from '#app/proofs/runs.ts';
import { renderSideEffects } from '#app/ui/text/sideEffects.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { stripStyles } from '#app/ui/text/width.ts';
import { findSideEffects } from '#practice/sideEffects/index.ts';
import type { SideEffect } from '#practice/sideEffects/types.ts';

export const listSideEffects = ({ lab, start }: ProofRuns, { cluster }: ProofRun): SideEffect[] =>
  findSideEffects({ lab, before: start.before, start: start.state }, cluster.state);

export const formatRemarks = (effects: readonly SideEffect[], language = 'en'): string =>
  renderSideEffects(effects, { width: 200, theme: createTheme(0), translations: loadTranslations(language) })
    .map(stripStyles)
    .join('\n');
