// Drafts what a user would type to make some edits, and to run some commands of the solution.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { normalizeLines } from '../../labs/checks/file.ts';
import { correctManifest } from '../../why/input/manifest.ts';
import { kubectlCommand, namespaceFlag } from '../../why/steps.ts';
import { isSavedOutput, listScriptWriters } from '../blame/writers.ts';
import { isSecretData, needsEncodedValue } from '../compare/credentials.ts';
import {
  type Difference,
  type FileDifference,
  isExtra,
  isPart,
  isRestart,
  type PartDifference,
} from '../compare/difference.ts';
import { objectsOf, parseObjectId } from '../compare/objects.ts';
import { applyLines, subtract } from '../compare/values.ts';
import {
  findBackup,
  findFile,
  findOriginalFile,
  isAnswerFile,
  isEditable,
  isKubeconfig,
  maxComparedLength,
  parseDocuments,
} from '../files.ts';
import { phrase } from '../phrases.ts';
import type { ScriptRun, ScriptStep } from '../scripts.ts';
import { creationOrderOf, formatUninstall } from '../trial.ts';
import type { DiagnosedTask, Work } from '../types.ts';
import { type Draft, waitFor } from '../typing.ts';
import { waits } from '../verifier.ts';
import { createWhyContext } from '../why/context.ts';
import { omitDefaults } from './defaults.ts';
import { changeHost, openEditor, quotePath, replacePackage, runOnHost } from './hostSteps.ts';
import { editObject, recreateObject, replaceObject, restartPods, sendManifest } from './objectSteps.ts';
import { editManifest, findOwnManifest } from './ownManifest.ts';
import { draftCommands, draftManifestEdits } from './solutionSteps.ts';
import { formatVerb } from './verbs.ts';

/**
 * From the most natural way to the most robust one. `natural` corrects the user's own manifest, or uses a verb of kubectl.
 * `editor` edits the object. `literal` writes whole manifests, and shows the solution's commands unchanged.
 */
export const draftStyles = ['natural', 'editor', 'literal'] as const;

const maxRemovedLines = 2;

export interface DraftContext {
  task: DiagnosedTask;
  work: Work;
  /** Undefined if the repair takes nothing from a solution. */
  script: ScriptRun | undefined;
  /** The IDs of the objects whose edited fields are immutable. */
  recreated: readonly string[];
  /** By the edit of an answer file: the part of it that the checks need. */
  narrowed?: ReadonlyMap<Difference, Difference>;
}

export class RepairDraft {
  /** The commands of the solution that the draft already has. */
  private readonly borrowed = new Set<ScriptStep>();
  /** The rejected manifests that it already applies, with all their objects. */
  private readonly corrected = new Set<string | undefined>();

  constructor(
    private readonly context: DraftContext,
    private readonly style: (typeof draftStyles)[number],
  ) {}

  private borrow(commands: readonly ScriptStep[], isVerbatim = this.style === 'literal'): Draft {
    const { task, work, script } = this.context;
    const added = commands.filter((step) => !this.borrowed.has(step));
    for (const step of added) this.borrowed.add(step);
    return script && added.length > 0 ? draftCommands(task, script, work.state, added, isVerbatim) : [];
  }

  /** Corrects the user's manifest, so that applying it again does not bring the mistake back. */
  private correctSource(first: Difference, edits: readonly PartDifference[]): Draft | undefined {
    const { work, recreated } = this.context;
    const file = findOwnManifest(work, first);
    if (!file) return undefined;

    const text = findFile(work.state, file)?.text ?? '';
    const valid = this.style === 'natural' ? correctManifest(text, createWhyContext(work.state)) : undefined;
    if (valid !== undefined && this.corrected.has(valid)) return [() => []];
    this.corrected.add(valid);

    const edit = (current: string): string => valid ?? editManifest(work.state, current, first, edits);
    const edited = edit(text);
    const change = (current: string): string => (current === text ? edited : edit(current));
    const isRecreated = recreated.includes(first.subject);
    // `replace --force` would also recreate the other objects of the file.
    const deleted = isRecreated && parseDocuments(text).length > 1 && objectsOf(work.state).get(first.subject);
    // The manifest of a missing object may already be correct.
    if (edited === text && first.type !== 'object') return undefined;

    const { namespace } = parseObjectId(first.subject);
    const flag = edited.includes(`namespace: ${namespace}`) ? '' : namespaceFlag(namespace);
    const verb = isRecreated && !deleted ? 'replace --force' : 'apply';
    const line = `kubectl ${verb} -f ${quotePath(work.state, file)}${flag}`;
    const reason = isRecreated ? [{ text: phrase('repair.immutable') }] : [];
    const deletion = deleted ? [{ command: kubectlCommand('delete', deleted) }] : [];
    const editor = edited === text ? [] : [openEditor(work.state, file, change)];
    return [...editor, ...reason, ...deletion, runOnHost(work.state, file, line)];
  }

  /** An editor would need the values in base64, so the solution's commands write them. */
  private rewriteSecret(stored: KubeObject, edits: readonly PartDifference[]): Draft {
    const { task, script } = this.context;
    const edit = edits.find((each) => isSecretData(each) && !isExtra(each));
    if (!script || !edit) return [];
    if (objectsOf(task.start).has(edit.subject))
      return this.borrow(
        edits.flatMap((each) => listScriptWriters(script, each)),
        true,
      );

    const whole: Difference = { type: 'object', subject: edit.subject, mine: undefined, reference: undefined };
    const commands = this.borrow(listScriptWriters(script, whole), true);
    return commands.length > 0 ? [{ command: kubectlCommand('delete', stored) }, ...commands] : [];
  }

  private changeObject(first: Difference, edits: readonly PartDifference[]): Draft {
    const { work, recreated } = this.context;
    const isNew = first.type === 'object' && !first.mine;
    const usesSource = isNew ? this.style !== 'literal' : this.style === 'natural' && isPart(first);
    const source = usesSource && this.correctSource(first, edits);
    if (source) return source;
    if (first.type === 'release') return first.reference ? [] : [{ command: formatUninstall(first.subject) }];
    if (first.type === 'object') {
      // A volume remains until a later step has stopped its users.
      const flag = first.subject.startsWith('PersistentVolume') ? '--wait=false' : '';
      return first.mine ? [{ command: kubectlCommand('delete', first.mine, flag) }] : [];
    }

    const stored = objectsOf(work.state).get(first.subject);
    if (!stored) return [];
    if (isRestart(first) && first.method === 'recreate' && stored.status?.phase === 'Bound')
      return recreateObject(work.state, stored, [], true);
    if (isRestart(first)) return restartPods(stored, first);

    const isRecreated = recreated.includes(first.subject);

    const verbs = edits.flatMap((edit) => formatVerb(stored, edit) ?? []);
    if (this.style === 'natural' && !isRecreated && verbs.length === edits.length)
      return verbs.map((command) => ({ command }));

    const secret = this.style === 'literal' ? [] : this.rewriteSecret(stored, edits);
    if (secret.length > 0) return secret;

    if (isRecreated) return recreateObject(work.state, stored, edits, this.style === 'literal');
    return this.style === 'literal' && edits.some(({ path }) => path.includes('ports'))
      ? replaceObject(work.state, stored, edits)
      : editObject(stored, edits);
  }

  /** Uses the user's own copy of a file, if there is one. A whole answer is never dictated. */
  private restoreFile(edit: FileDifference): Draft {
    const { task, work } = this.context;
    const { state } = work;
    const { host = '', subject, reference } = edit;
    if (!reference?.text) return [];

    const copy = findBackup(task, state, host, reference.text);
    // A certificate, a key or a database must match other files, which no check may read.
    if (copy && edit.mine && !isEditable(subject, reference.text)) return [() => undefined];
    if (copy)
      return [runOnHost(state, edit, `mv ${quotePath(state, { host, subject: copy })} ${quotePath(state, edit)}`)];

    return isEditable(subject, reference.text) && !isAnswerFile(task, edit)
      ? [openEditor(state, edit, () => reference.text)]
      : [];
  }

  /** A few wrong lines of a typed answer are edited. Otherwise the solution's command comes first, because it shows how to get the answer. */
  private editAnswer(edit: Difference): Draft {
    const { task, work, narrowed } = this.context;
    if (edit.type !== 'file' || !edit.mine?.text.trim() || !isAnswerFile(task, edit)) return [];

    const part = narrowed?.get(edit) ?? edit;
    const file = findOriginalFile(work.state, edit) ?? edit;

    // A kubeconfig has encoded values, which only its commands can write.
    if (isKubeconfig(edit.mine.text)) return [];
    if (part.type === 'lines' && this.style !== 'literal')
      return [openEditor(work.state, file, (text) => applyLines(text, [part]))];

    const { text: answer } = (part.type === 'file' && part.reference) || {};
    if (answer === undefined || !isEditable(edit.subject, answer + edit.mine.text)) return [];

    const own = normalizeLines(edit.mine.text);
    const wanted = normalizeLines(answer);
    const removed = own.length - wanted.length;
    const isSmall = subtract(wanted, own).length === 0 && removed > 0 && removed <= maxRemovedLines;
    return this.style === 'editor' || (isSmall && this.style === 'natural')
      ? [openEditor(work.state, file, () => answer)]
      : [];
  }

  private change(first: Difference, edits: readonly Difference[]): Draft {
    const { task, work, script } = this.context;
    const writers = script ? edits.flatMap((edit) => listScriptWriters(script, edit)) : [];

    // A check reads only some lines of a rendered chart, so an edit would leave the others wrong.
    const isRendered = writers.some(({ effects }) => effects?.programs.some(({ argv }) => argv[1] === 'template'));
    const needsCommand = isRendered || (writers.length > 0 && isSavedOutput(work, first));
    const answer = needsCommand ? [] : this.editAnswer(first);
    if (answer.length > 0) return answer;
    if (edits.some(needsEncodedValue)) return this.borrow(writers);

    const own = first.host ? changeHost(work.state, first, edits) : this.changeObject(first, edits.filter(isPart));
    if (own.length > 0) return own;
    // The solution's commands cannot replace a package that is newer or on hold.
    if (first.type === 'package' && first.mine && this.style === 'literal') return replacePackage(work.state, first);

    // The solution's commands would write its values instead of the user's.
    if (first.type === 'object' && first.reference && first.adaptedFrom)
      return sendManifest(omitDefaults(work.state, first.reference, {}), 'apply');

    // An editor would show every line of a long file as a diff.
    if (first.type === 'file' && writers.length > 0 && (first.mine?.text.length ?? 0) > maxComparedLength)
      return this.borrow(writers, true);
    if (script && writers.length > 0 && (first.type === 'object' ? this.style !== 'literal' : this.style === 'natural'))
      return [...(first.host ? [] : draftManifestEdits(task, script, work.state, writers)), ...this.borrow(writers)];
    if (first.type === 'object' && first.reference) return sendManifest(first.reference, 'apply');

    const restored = first.type === 'file' ? this.restoreFile(first) : [];
    return restored.length > 0 ? restored : this.borrow(writers);
  }

  /** Hosts come first, because the API server may depend on them, and answers last, because they report the result. */
  private phaseOf(edit: Difference): number {
    if (isAnswerFile(this.context.task, edit)) return 2;
    return edit.host ? 0 : 1;
  }

  build(edits: readonly Difference[], commands: readonly ScriptStep[]): Draft {
    const orderOf = (edit: Difference): number =>
      isRestart(edit) || edit.type === 'unit' ? 9 : isExtra(edit) && !isPart(edit) ? -1 : creationOrderOf(edit);
    const sorted = edits.toSorted((a, b) => this.phaseOf(a) - this.phaseOf(b) || orderOf(a) - orderOf(b));
    const phases = [...Map.groupBy(sorted, (edit) => this.phaseOf(edit)).values()].map((phase) => {
      const groups = Map.groupBy(phase, (edit) => `${isPart(edit) || edit.type} ${edit.host} ${edit.subject}`);
      return [...groups.values()].flatMap((group) => (group[0] ? this.change(group[0], group) : []));
    });
    const pause = this.style === 'natural' ? [] : [waitFor(waits.long)];
    return [...phases, this.borrow(commands)]
      .filter(({ length }) => length > 0)
      .flatMap((steps, i) => (i > 0 ? [...pause, ...steps] : steps));
  }
}
