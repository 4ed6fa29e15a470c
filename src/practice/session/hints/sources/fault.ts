// Writes the hints for one fault of an incident: the method for its symptom, its layer, and its cause.
import type { Translations } from '../../../i18n/index.ts';
import type { Lab, PlannedFault } from '../../../labs/index.ts';
import type { ChainHints } from '../chain.ts';
import { offerRepairOf } from '../solution.ts';
import { fence, joinParagraphs } from '../text.ts';
import type { Hint, HintContext, HintSteps } from '../types.ts';

type FaultContext = Pick<HintContext, 'lab'> & Partial<Pick<HintContext, 'words' | 'hasStarted' | 'opened'>>;

/** `way` leads to the fault. By default, the cause is only its written text. */
export function describeCause(
  { lab }: FaultContext,
  fault: PlannedFault,
  key: string,
  way: readonly Hint[],
  cause = fault.hints.at(-1) ?? '',
): HintSteps {
  return {
    key,
    way: way.map((hint, i) => ({ ids: [`${key} way ${i + 1}`], ...hint, topic: 'where' })),
    cause: { topic: 'cause', text: cause, ids: [`${key} cause`] },
    solution: offerRepairOf(lab, fault),
    fault,
  };
}

/** It is the same for every fault with this symptom, so a user can derive it from the ticket, and gets it only once. */
function describeMethod({ incident }: Lab, { firstLook }: PlannedFault, words: Translations | undefined): Hint[] {
  if (!firstLook) return [];

  const { symptom, command } = firstLook;
  const hasOtherReport = incident?.faults.some((other) => other.firstLook?.symptom !== symptom);
  const report =
    hasOtherReport && words?.format('why.hints.report', { symptom: words.format(`why.hints.symptoms.${symptom}`) });
  const method = [report, words?.format(`why.hints.methods.${symptom}`)].filter(Boolean).join(' ');
  return [{ text: joinParagraphs([method, fence(command, 'bash')]), ids: [`method ${symptom}`] }];
}

/** Whether the command only shows the symptom again. Two curl commands count as equal, because only their flags differ. */
const repeatsSymptom = ({ firstLook, symptom }: PlannedFault, command = ''): boolean =>
  [firstLook?.command, symptom].includes(command) ||
  [command, firstLook?.command].every((each) => each?.startsWith('curl '));

const layerIdOf = ({ id }: PlannedFault): string => `fault ${id} layer`;

/** A method that has been read is skipped, so the next hint could seem to be about the earlier fault. */
function announceAnotherFault(
  { lab, opened, words }: FaultContext,
  { id, firstLook }: PlannedFault,
): string | undefined {
  if (!firstLook) return undefined;

  const isAnother = lab.incident?.faults.some(
    (other) =>
      other.id !== id &&
      other.firstLook?.symptom === firstLook.symptom &&
      opened?.hintsRead?.includes(layerIdOf(other)),
  );
  return isAnother ? words?.format('why.hints.anotherFault') : undefined;
}

/** `chain` ends at the place of this fault. */
export function describeFault(context: FaultContext, fault: PlannedFault, chain?: ChainHints): HintSteps {
  const { lab, words, hasStarted } = context;
  const { hints, evidence } = fault;
  const { way, brief, errorCommand } = chain ?? {};
  const method = describeMethod(lab, fault, words);
  // Without an error, the first link may already be the faulty setting.
  const symptom = brief?.error && brief.symptom;
  const isLive = brief?.error && !repeatsSymptom(fault, errorCommand);
  const layer = joinParagraphs([
    announceAnotherFault(context, fault),
    symptom,
    ...(isLive ? [hints[0], brief.error] : hints.slice(0, -1)),
  ]);

  // Without a chain, no place is known. The command that shows the faulty setting takes its part.
  const setting = evidence.run.trim();
  const place = words &&
    !evidence.isError &&
    !layer.includes(setting) && [words.format('why.hints.setting'), fence(setting)];
  // The written text describes the fault as it was at the start.
  const cause = brief
    ? [hasStarted && brief.cause, `${hints.at(-1)} ${brief.place}`]
    : [hints.at(-1), ...(place || [])];

  return describeCause(
    context,
    fault,
    `fault ${fault.id}`,
    [...method, { ...way, text: layer, ids: [layerIdOf(fault)] }],
    joinParagraphs(cause),
  );
}
