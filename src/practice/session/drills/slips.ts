// Converts the mistakes of a drill into the slips that are saved with its run, and plans the round for one kind of slip.
import type { ClusterState } from '#cluster/index.ts';
import type { CommandEffects } from '#lib/effects.ts';
import type { Drill, Lab } from '../../labs/index.ts';
import {
  parseSlipRound,
  type SavedSlip,
  type SlipKind,
  type SlipSentence,
  slipDescriptions,
  slipSentence,
} from '../../labs/slips.ts';
import { statesValue } from '../../labs/stated.ts';
import { listAvailableDrills, listSlipDrills, slipRound } from '../../progress/study/index.ts';
import { maskSlipCommand, toSavedSlip } from '../../review/savedSlips.ts';
import { createMaskOfStates } from '../review/userChanges.ts';
import type { SessionStore } from '../sessionStore.ts';
import type { DrillMistake, DrillSlip } from './accuracy/types.ts';
import type { DrillRoundPlan } from './rounds.ts';
import { shuffle } from './rounds.ts';
import type { DrillCorrection, MistakeAdvice } from './types.ts';

const slipKinds: Readonly<Record<DrillMistake['kind'], SlipKind>> = {
  namespace: 'namespace',
  name: 'name',
  node: 'machine',
  type: 'value',
  file: 'file',
  value: 'value',
  missing: 'value',
  empty: 'unwritten',
  unwanted: 'changed',
};

/** Whether the user changed the wrong target. An unmet requirement cannot name it, because it reads only the right one. */
const isMisplacement = ({ kind, found, expected }: DrillMistake): boolean =>
  ['namespace', 'name', 'node', 'file'].includes(kind) && found !== undefined && expected !== undefined;

/** Whether the right field has another number than the goal states. */
const isMistypedNumber = ({ found, expected }: DrillMistake, goal: string): boolean =>
  expected !== undefined && goal.includes(expected) && found?.replace(/\d+/g, '0') === expected.replace(/\d+/g, '0');

/** The tip explains the command, so it does not help a user who has only mistyped a target or a number. */
export function chooseAdvice({ goal, tip }: Drill, mistake: DrillMistake, saved: SavedSlip): MistakeAdvice {
  if (isMisplacement(mistake) || mistake.isUnrelated) return { misplacement: saved };
  if (mistake.isDeletion) return { deleted: mistake.subject };
  return isMistypedNumber(mistake, goal) ? {} : { tip };
}

function describeMistake({ kind, subject, field, found, expected, effect }: DrillMistake): SlipSentence {
  if (kind === 'empty' || kind === 'unwanted') return slipSentence(effect ?? kind, { subject });
  if (kind === 'missing' && field !== undefined) return slipSentence(kind, { subject, field });
  // A line of a file can be from the manifest of a Secret that has never been applied.
  const isFileContent = kind === 'value' && subject.startsWith('/');
  if (found === undefined || expected === undefined || isFileContent) return slipSentence('differs', { subject });
  if (kind === 'namespace') return slipSentence(kind, { subject, found, expected });
  return field === undefined
    ? slipSentence('used', { found, expected })
    : slipSentence('field', { subject, field, found, expected });
}

/** A value or a place that the goal does not state is something to learn, and no slip. */
export const isSlip = (lab: Lab, { expected }: DrillMistake): boolean =>
  expected === undefined || expected === 'default' || statesValue(lab, expected);

/** A slip in a drill costs no points. `state` is the one after the line. */
export const saveDrillSlip = ({ line, mistake }: DrillSlip, effects: CommandEffects, state: ClusterState): SavedSlip =>
  toSavedSlip(
    {
      kind: slipKinds[mistake.kind],
      line,
      effects,
      sentence: describeMistake(mistake),
      points: 0,
      isAboutSecret: false,
    },
    createMaskOfStates([state]),
  );

/** Plans the round `slip-KIND`. Returns undefined for any other name. */
export function planSlipRound(name: string, store: SessionStore, seed: number): DrillRoundPlan | undefined {
  const kind = parseSlipRound(name);
  if (!kind) return undefined;
  const ids = listSlipDrills(listAvailableDrills(store), kind).map(({ id }) => id);
  const chosen = shuffle(ids, seed, String).slice(0, slipRound.length);
  return chosen.length > 0 ? { name, title: slipDescriptions[kind].title, ids: chosen } : undefined;
}

/** Adds the right line to the slip of the first wrong one. A slip about a Secret has a masked command, and gets none. */
export function addCorrection(
  slips: readonly SavedSlip[],
  { wrong, right }: DrillCorrection,
  state: ClusterState,
): readonly SavedSlip[] {
  const [line, ...others] = right;
  if (!line || line.diff || others.length > 0 || line.text === wrong[0]?.text) return slips;
  const correction = maskSlipCommand(line.text, createMaskOfStates([state]));
  return slips.map((slip) => (slip.command === wrong[0]?.text.trim() ? { ...slip, correction } : slip));
}
