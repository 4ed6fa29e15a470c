// Prepares a slip for the user's progress, which can be exported, and so must not have the values of Secrets.
import type { CommandEffects } from '#lib/effects.ts';
import { mapValues } from '#lib/json.ts';
import type { SavedSlip, SlipSentence } from '../labs/slips.ts';
import type { SecretMask } from './secretMask.ts';

const maxLength = 240;

const shorten = (text: string): string => (text.length > maxLength ? `${text.slice(0, maxLength)}…` : text);

/** Keeps only the first line of a here-document or a loop. */
export function maskSlipCommand(line: string, mask: SecretMask, effects?: CommandEffects): string {
  const [first = '', ...rest] = mask.maskCommand(line, effects).trim().split('\n');
  return shorten(rest.length > 0 ? `${first} …` : first);
}

const maskSentence = ({ key, params }: SlipSentence, mask: SecretMask): SlipSentence => ({
  key,
  params: mapValues(params, (value) =>
    typeof value === 'object' ? maskSentence(value, mask) : shorten(mask.maskText(String(value))),
  ),
});

export interface SlipDraft extends Pick<SavedSlip, 'kind' | 'points'> {
  line: string | undefined;
  effects?: CommandEffects | undefined;
  sentence: SlipSentence | undefined;
  /** The sentence may quote a value that no Secret has stored, such as the one that the task asks for. */
  isAboutSecret: boolean;
}

/** The sentences of these kinds have only names and paths. */
const placeKinds: readonly SavedSlip['kind'][] = ['namespace', 'machine', 'name', 'file', 'unwritten', 'unapplied'];

export function toSavedSlip(draft: SlipDraft, mask: SecretMask): SavedSlip {
  const { kind, points, line, effects, sentence, isAboutSecret } = draft;
  const hasSecret = isAboutSecret || (line !== undefined && mask.maskCommand(line, effects) !== line);
  const command = line === undefined ? '' : maskSlipCommand(line, mask, effects);
  return {
    kind,
    ...(command !== '' && { command }),
    ...(sentence && (!hasSecret || placeKinds.includes(kind)) && { sentence: maskSentence(sentence, mask) }),
    points: Math.max(0, Math.min(100, Math.round(points))),
  };
}
