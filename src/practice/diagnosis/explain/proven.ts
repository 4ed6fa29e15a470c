// States the first mistake that a proven repair corrects, or else the next piece of work.

import { isCrossed } from '../../labs/index.ts';
import { listWrites } from '../blame/attempts.ts';
import { findUnparsedManifest, isAttemptAt, wouldWrite } from '../blame/failures.ts';
import {
  type BlameContext,
  isMistake,
  type Origin,
  traceAttempts,
  traceOrigin,
  traceWriter,
  untouched,
} from '../blame/index.ts';
import { findOwnValue, hasTyped } from '../blame/writers.ts';
import {
  type Difference,
  isExtra,
  isKeyReplacement,
  isMissing,
  isPart,
  isRestart,
  isSameSection,
  isSameSubject,
  isSwap,
  sectionOf,
  signatureOf,
} from '../compare/difference.ts';
import { compareValues, subtract } from '../compare/values.ts';
import { needsLostData } from '../damage.ts';
import { isAnswerFile } from '../files.ts';
import { hidesCauseOf } from '../hidden.ts';
import { type GradedState, hasFreeName, mayName } from '../inputs.ts';
import { createTypist, typeRepair } from '../repair/index.ts';
import { findOwnManifest } from '../repair/ownManifest.ts';
import { omitFinished, proposeUpgrade } from '../repair/remainingWork.ts';
import { isWrittenByTool, listLines, listNecessaryChanges, type Repair } from '../search/commands.ts';
import { addTypes } from '../search/edits.ts';
import { addPreparation } from '../search/preparation.ts';
import { findOwnCredentialLine, narrowAnswer } from '../text/answers.ts';
import { findConcept } from '../text/concepts.ts';
import { findLesson, findStaticPodLesson } from '../text/lessons.ts';
import { describeMergedRule } from '../text/mergedRules.ts';
import { describeOrigin } from '../text/origins.ts';
import { findEvidence } from '../text/patterns.ts';
import { namePlace } from '../text/places.ts';
import { citeRequirement, nameRequirement } from '../text/requirements.ts';
import {
  describeRecreation,
  describeSwap,
  describeVerdict,
  describeWrongNamespace,
  judgeEdit,
} from '../text/verdicts.ts';
import { creationOrderOf } from '../trial.ts';
import type { Phrase, WorkStep } from '../types.ts';
import { isOneChange, type Necessary, type TypedRepair, tryWithinBudget, type Verifier } from '../verifier.ts';
import { findUnstatedAnswer } from './gaps.ts';
import { isMeantFor, isNearMiss, typeCorrection } from './nearMiss.ts';
import { findSlip } from './slipKinds.ts';
import type { Statement } from './statement.ts';

interface TracedEdit {
  necessary: Necessary;
  /** The part of the edit that matters. */
  edit: Difference;
  origin: Origin;
  /** The repair deletes the object only so that a command can create it again. */
  isRecreation: boolean;
}

/** The oldest mistake comes first, because later ones may follow from it. Remaining work is in the order of the checks. */
function rankOf(context: BlameContext, { necessary, edit, origin, isRecreation }: TracedEdit): number[] {
  const { task, work } = context;
  const isBystander = origin.kind === 'failed' && !isMeantFor(context, origin.step, edit);
  const isRenewal = isRecreation || isRestart(edit);
  const signs = [origin.kind !== 'misplaced', isRenewal, isAnswerFile(task, edit), isBystander];
  return [
    origin.step && isMistake(origin) ? work.steps.indexOf(origin.step) : work.steps.length,
    ...signs.map(Number),
    task.lab.checks.findIndex(({ id }) => id === necessary.check.id),
    creationOrderOf(edit),
    Number(isMissing(edit)),
    Number(isExtra(edit)),
  ];
}

/** Several commands can build a file, so the last one need not have written the line that is quoted. */
function traceQuotedLine({ work }: BlameContext, edit: Difference, last: Origin): Origin {
  if (last.kind !== 'wrote' || edit.type !== 'file' || !edit.mine || !edit.reference) return last;
  const [own = [], wanted = []] = [edit.mine, edit.reference].map(({ text }) => text.split('\n'));
  const credential = findOwnCredentialLine(edit.mine.text, edit.reference.text);
  const mine = credential ? [credential] : subtract(own, wanted).slice(0, 1);
  const writer =
    mine.length > 0 && traceWriter(work, { ...edit, type: 'lines', path: [], line: 0, mine, reference: [] });
  return writer && writer.kind === 'wrote' && !writer.via ? writer : last;
}

function traceEdits(verifier: Verifier, context: BlameContext, repair: Repair): TracedEdit[] {
  const { proof, commands } = repair;
  const changed = commands.length > 0 ? listNecessaryChanges(verifier, context, repair) : [];
  const traced = [...proof.necessary, ...changed].map((necessary): TracedEdit => {
    const edit = narrowAnswer(verifier, necessary.edit);
    const isRecreation =
      commands.length > 0 && proof.edits.includes(edit) && !context.comparison.differences.includes(edit);
    // Only the whole file can be recognized as a stage of the solution.
    const place = context.comparison.isPending(necessary.edit) ? necessary.edit : edit;
    // One of two swapped values can also be the default, which looks like work that remains.
    const partner = proof.edits.find((other) => isSwap(edit, other));
    const swapper = partner && (traceWriter(context.work, edit) ?? traceWriter(context.work, partner));
    const origin = swapper ?? (isRecreation ? untouched() : traceOrigin(context, place, hasFreeName(verifier, edit)));
    return { necessary, edit, isRecreation, origin: traceQuotedLine(context, edit, origin) };
  });
  return traced.sort((a, b) => {
    const other = rankOf(context, b);
    const gaps = rankOf(context, a).map((rank, i) => rank - (other[i] ?? 0));
    return gaps.find(Boolean) ?? 0;
  });
}

/** Returns the user's attempt at a command that the repair runs, if it explains more than the `known` origin. */
function traceCommands(
  { task, work, attempts, comparison }: BlameContext,
  { commands }: Repair,
  known: Origin | undefined,
): Origin | undefined {
  const attempt = traceAttempts(work, attempts.listVersionsOf(addPreparation(task, comparison.reference, commands)));
  if (!known?.step) return attempt;
  const isEarlier = attempt?.step && work.steps.indexOf(attempt.step) < work.steps.indexOf(known.step);
  return attempt && isMistake(attempt) && (isEarlier || !isMistake(known)) ? attempt : undefined;
}

function describeEdit(view: GradedState, [first, ...others]: readonly TracedEdit[], origin: Origin): Phrase[] {
  if (!first) return [];
  const { necessary, edit, isRecreation } = first;
  const partner = others.find((other) => isSwap(edit, other.edit));
  if (partner) return [describeSwap(view, necessary, partner.necessary), ...describeOrigin(view, origin, edit, true)];
  if (origin.kind === 'misplaced') {
    const moved = describeWrongNamespace(necessary.edit, origin.actual);
    if (moved) return [moved, ...describeOrigin(view, origin.writer, origin.actual)];
  }
  const verdict = isRecreation
    ? describeRecreation(view, necessary)
    : describeVerdict(judgeEdit(view, necessary, edit, origin.kind === 'wrote', origin.step?.loadBefore()));
  return [verdict, ...describeOrigin(view, origin, edit)];
}

/** One group has the edits for one command or one object. A restart joins the first group that may need it. */
function groupEdits(traced: readonly TracedEdit[], edits: readonly Difference[]): Difference[][] {
  const ordered = [...new Set([...traced.map(({ necessary }) => necessary.edit), ...edits])].filter((edit) =>
    edits.includes(edit),
  );
  const keyOf = (edit: Difference): unknown => {
    const owner =
      traced.find((each) => isSameSubject(each.edit, edit) && !isRestart(each.edit) && each.edit.type !== 'unit') ??
      traced[0];
    return owner?.origin.step ?? owner;
  };
  return [...Map.groupBy(ordered, keyOf).values()];
}

/** Only the user's own change shows that they know the place of a hidden fault. */
const isOwnPlace = (edit: Difference, origin: Origin): boolean =>
  origin.kind === 'misplaced'
    ? !isPart(edit) || isSameSection(edit, origin.actual)
    : ['wrote', 'reconfigured'].includes(origin.kind);

const isRescale = (edit: Difference): boolean => isRestart(edit) && edit.method === 'rescale';

export function typeProvenRepair(
  verifier: Verifier,
  context: BlameContext,
  repair: Repair,
  traced: readonly TracedEdit[] = [],
): TypedRepair | undefined {
  const { proof } = repair;
  const commands = omitFinished(createTypist(verifier), context, repair);
  const { script, commands: upgrades = [] } = proposeUpgrade(context, { proof, commands }) ?? {};
  const upgraded =
    script && typeRepair(verifier, { ...context, script, recreated: [] }, { groups: [], commands: upgrades });
  if (upgraded && upgraded.remaining <= proof.remaining) return upgraded;

  const reduced = commands.length < repair.commands.length && typeEdits(verifier, context, { proof, commands }, traced);
  return reduced && reduced.remaining <= proof.remaining ? reduced : typeEdits(verifier, context, repair, traced);
}

function typeEdits(
  verifier: Verifier,
  context: BlameContext,
  { proof, commands }: Repair,
  traced: readonly TracedEdit[],
): TypedRepair | undefined {
  const { comparison } = context;
  const groups = groupEdits(traced, addTypes(proof.edits, comparison));
  const narrowed = new Map(traced.map(({ necessary, edit }) => [necessary.edit, edit]));
  const isComplete = proof.remaining === 0 && !proof.edits.some((edit) => isWrittenByTool(context, edit));
  const draft = { ...context, narrowed, script: comparison.reference, recreated: proof.trial.recreated };
  // The checks may tolerate a value in the wrong place, but it should not stay there.
  const listMisplaced = (group: readonly Difference[]): Difference[] =>
    traced.flatMap(({ edit, origin }) =>
      origin.kind === 'misplaced' && isPart(origin.actual) && group.includes(edit)
        ? subtract([origin.actual], groups.flat())
        : [],
    );
  const moves = groups.map((group) => [...group, ...new Set(listMisplaced(group))]);
  const type = (edits: Difference[][]) => typeRepair(verifier, draft, { groups: edits, commands, isComplete });
  const typed = (moves.flat().length > groups.flat().length && type(moves)) || type(groups);
  if (!proof.edits.some(isRescale)) return typed;

  // Scaling to zero stops the application, and its trial may have passed only because it takes time.
  const rolling = type(moves.map((group) => group.filter((edit) => !isRescale(edit))));
  return rolling && rolling.remaining <= (typed ?? proof).remaining ? rolling : typed;
}

/** The repair of one command leaves out the edits for other commands, and the work that the user has not begun. */
function measureGain(
  verifier: Verifier,
  context: BlameContext,
  repair: Repair,
  traced: readonly TracedEdit[],
): number | undefined {
  const { proof, commands } = repair;
  const { attempts } = context;
  const [edits = []] = commands.length > 0 ? [proof.edits] : groupEdits(traced, proof.edits);
  const begun = commands.filter((each) => attempts.hasRun(each) || attempts.listVersionsOf([each]).length > 0);
  const lines = begun.length > 0 ? listLines(context, begun) : proof.lines;
  return tryWithinBudget(() => createTypist(verifier).measureGain(proof, edits, lines));
}

/** Whether the solution's command, or its file, has settings that the user has left out. */
function lacksSettings({ comparison }: BlameContext, { proof }: Repair): boolean {
  const releases = comparison.differences.filter((each) => each.type === 'release');
  const own = releases.find(({ mine }) => mine)?.mine;
  const wanted = releases.find(({ reference }) => reference)?.reference;
  const values = own && wanted ? compareValues(own.values, wanted.values) : [];
  return values.some(({ mine }) => mine === undefined) || proof.edits.some((edit) => isPart(edit) && isMissing(edit));
}

/** If a host needs an edit, a failure on that host explains a later one elsewhere, as that of a join does a missing Node. */
function traceEarlierFailure({ work, attempts }: BlameContext, origin: Origin, edit: Difference | undefined): Origin {
  const isOnHost = ({ effects }: WorkStep): boolean => effects?.error?.program?.host === edit?.host;
  if (origin.kind !== 'failed' || edit?.host === undefined || isOnHost(origin.step)) return origin;
  const earlier = work.steps.slice(0, work.steps.indexOf(origin.step));
  const failures = attempts.listRelevantFailures().filter((step) => earlier.includes(step) && isOnHost(step));
  return traceAttempts(work, failures) ?? origin;
}

const isMovedFrom = (origin: Origin, edit: Difference): boolean =>
  origin.kind === 'misplaced' && origin.actual === edit;

/** A further value of the user's is a mistake of its own if correcting only that value removes a finding. */
function listOtherMistakes(verifier: Verifier, { proof }: Repair, traced: readonly TracedEdit[]): TracedEdit[] {
  const isSeparate = ({ edit, origin }: TracedEdit, earlier: TracedEdit): boolean =>
    !isOneChange(edit, earlier.edit) &&
    // Work in the wrong place takes two edits: it is removed there, and added here.
    !isKeyReplacement(edit, earlier.edit) &&
    !isMovedFrom(earlier.origin, edit) &&
    !isMovedFrom(origin, earlier.edit) &&
    // An answer reports a state, one argument can set several fields, and a wrong file misleads its reader.
    (!isAnswerFile(verifier.task, edit) || isAnswerFile(verifier.task, earlier.edit)) &&
    (origin.step === earlier.origin.step
      ? [edit, earlier.edit].every(isPart) && hasTyped(origin.step, findOwnValue(edit))
      : !origin.step?.effects?.filesRead.some(({ path }) => path === earlier.edit.subject && path !== edit.subject));

  return traced
    .filter((each, i) => i > 0 && traced.slice(0, i).every((earlier) => isSeparate(each, earlier)))
    .filter(({ edit, origin }) => isMistake(origin) && isOwnPlace(edit, origin))
    .filter(({ necessary }) => tryWithinBudget(() => verifier.helpsAlone(proof, necessary)));
}

function correctNearMiss(
  verifier: Verifier,
  context: BlameContext,
  repair: Repair,
  traced: readonly TracedEdit[],
  step: WorkStep,
): TypedRepair | undefined {
  if (!isNearMiss(context, step)) return undefined;

  // kubectl records no target for a manifest that it cannot parse.
  const alone = {
    ...context.work,
    steps: context.work.steps.filter((each) => each === step || !listWrites(each).length),
  };
  const blamed = traced
    .filter(({ origin, edit }) => origin.step === step || findOwnManifest(alone, edit))
    .map(({ necessary }) => necessary);
  return typeCorrection(context, repair, { step, blamed }, (part) => typeProvenRepair(verifier, context, part, traced));
}

/** What a diagnosis is about. */
interface Lead {
  /** The first is the one to describe. */
  traced: readonly TracedEdit[];
  /** What the repair corrects. */
  linked: Origin;
  /** The first edit says nothing about the failed command, so only that is described. */
  isFailureAlone: boolean;
}

function chooseLead(verifier: Verifier, context: BlameContext, repair: Repair): Lead {
  const all = traceEdits(verifier, context, repair);
  const [first] = all;
  const unparsed = findUnparsedManifest(
    context,
    all.map(({ edit }) => edit),
  );
  const nearest =
    (unparsed && traceAttempts(context.work, [unparsed])) ??
    traceCommands(context, repair, first?.origin) ??
    first?.origin ??
    untouched();
  const isSilent = nearest.kind === 'ineffective' && describeOrigin(verifier, nearest, first?.edit).length === 0;
  const linked = isSilent ? untouched() : unparsed ? nearest : traceEarlierFailure(context, nearest, first?.edit);
  if (linked.kind !== 'failed' || !first || linked === first.origin)
    return { traced: all, linked, isFailureAlone: false };

  const own = all.filter(({ edit }) => wouldWrite(context, linked.step, edit));
  const traced = [...own.map((each) => ({ ...each, origin: linked })), ...subtract(all, own)];
  return { traced, linked, isFailureAlone: unparsed !== undefined || own.length === 0 };
}

/** A failure that is not linked to the repair is worth knowing, but it is not called the mistake. */
function traceRelatedFailure(
  context: BlameContext,
  { commands }: Repair,
  { traced, linked }: Lead,
): Origin | undefined {
  if (!['untouched', 'ineffective'].includes(linked.kind)) return undefined;

  const { work, attempts } = context;
  const [first] = traced;
  const isRelated = (step: WorkStep): boolean =>
    first ? wouldWrite(context, step, first.edit) : commands.some((command) => isAttemptAt(context, step, command));

  return traceAttempts(work, attempts.listRelevantFailures().filter(isRelated));
}

export function explainRepair(verifier: Verifier, context: BlameContext, repair: Repair): Statement {
  const lead = chooseLead(verifier, context, repair);
  const { traced, linked, isFailureAlone } = lead;
  const [first] = traced;
  const isWrong = isMistake(linked);
  const origin = traceRelatedFailure(context, repair, lead) ?? linked;
  const lacksOnlyAnswers =
    !isWrong &&
    repair.commands.length === 0 &&
    repair.proof.edits.every((edit) => isMissing(edit) && isAnswerFile(context.task, edit));
  const isHidden =
    hidesCauseOf(context.task.lab, verifier.results) && !lacksOnlyAnswers && !(first && isOwnPlace(first.edit, origin));

  // The check that an edit protects may still pass, or only wait for another item.
  const crossed = verifier.results.filter(isCrossed);
  const requirement = crossed.find(({ id }) => id === first?.necessary.check.id) ?? crossed[0] ?? { title: '' };
  const next: Phrase = { ...citeRequirement(context.task, 'next', requirement), role: 'heading' };
  // What else the user has to know about a manifest matters only once it can be parsed.
  const isUnparsed = isFailureAlone && linked.step?.findCause?.()?.kind === 'unparsable';
  const unstated = isUnparsed ? undefined : findUnstatedAnswer(verifier, linked, first, context.comparison.differences);
  const slip = unstated || isUnparsed ? undefined : findSlip(verifier, context.work, linked, first);
  const statement: Statement = {
    kind: isWrong ? 'mistake' : 'unfinished',
    key: `${first ? signatureOf(first.edit) : repair.proof.lines.join()} ${isWrong}`,
    isHidden,
    lacksOnlyAnswers,
    slip,
    unstated,
    commands: repair.commands,
    edit: first?.necessary.edit,
    step: origin.kind === 'wrote' && origin.isIndirect ? undefined : origin.step,
    subjects: traced.map(({ edit }) => edit.subject),
    isPermanent: repair.proof.edits.some((edit) => needsLostData(context.task, verifier.state, edit)),
    unexplained: isWrong ? repair.proof.remaining : 0,
    where: nameRequirement(context.task, requirement),
    what: [next, ...describeOrigin(verifier, origin, undefined)],
    typeRepair: () => typeProvenRepair(verifier, context, repair, traced),
    ...(origin.kind === 'failed' &&
      !unstated && { typeCorrection: () => correctNearMiss(verifier, context, repair, traced, origin.step) }),
  };
  const measure = (): Pick<Statement, 'gain' | 'correction'> => {
    const isToolWork = repair.commands.length > 0 && (!first || isWrittenByTool(context, first.edit));
    if (!slip || slip.kind === 'error')
      return { gain: isWrong ? measureGain(verifier, context, repair, traced) : undefined };
    if (isToolWork)
      return {
        correction: { gain: lacksSettings(context, repair) ? 0 : measureGain(verifier, context, repair, traced) },
      };
    return {
      correction: { edits: first && ['wrote', 'reconfigured'].includes(linked.kind) ? [first.necessary.edit] : [] },
    };
  };
  if (!first) return { ...statement, ...measure() };
  if (isFailureAlone) {
    const { typeCorrection: correct, typeRepair: repairAll, ...facts } = statement;
    // The way to an item is of no help with the syntax of its file.
    const typing = isUnparsed ? { typeRepair: () => correct?.() ?? repairAll?.() } : statement;
    return { ...facts, ...typing, what: describeOrigin(verifier, origin, undefined), ...measure() };
  }

  const { edit } = first;
  const concept = verifier.budget.isSpent
    ? undefined
    : findConcept(context, first.necessary.edit, origin, repair.proof.edits);
  const lesson = isOwnPlace(edit, origin)
    ? findLesson(edit, origin)
    : findStaticPodLesson(edit, context.comparison.differences);
  const others = isWrong ? listOtherMistakes(verifier, repair, traced) : [];
  // What a tool such as kubeadm will write is no place to look at before the user has run it.
  const hasPlace =
    mayName(verifier, edit) && (isWrong || repair.commands.length === 0 || !isWrittenByTool(context, edit));
  const isEvident = origin.kind === 'wrote' || origin.kind === 'misplaced';
  return {
    ...statement,
    ...(hasPlace && { where: namePlace(verifier, edit, sectionOf(edit), true) }),
    what: [
      ...(linked.kind === 'untouched' && !isHidden ? [next] : []),
      ...(describeMergedRule(verifier, first.necessary, repair.proof.edits, origin) ??
        describeEdit(verifier, traced, origin)),
      ...(lesson && concept === undefined ? [lesson] : []),
    ],
    lesson,
    concept,
    others: others.length,
    ...measure(),
    evidence: isEvident ? findEvidence(verifier.state, origin.kind === 'misplaced' ? origin.actual : edit) : undefined,
  };
}
