// Decides whether a drill was right the first time, by comparing the answer after each command with the final one.
// Only state is compared, so looking, a dry run and a refused command cannot count.
import type { ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { deepEqual } from '#lib/json.ts';
import type { Lab, UnmetRequirement } from '../../labs/index.ts';
import { candidateHome } from '../../runner/userFiles.ts';
import { hasReplacedValue } from './givenValues.ts';
import type { DrillSlip } from './types.ts';

/** What the user has written so far. */
interface Answer {
  /** By etcd key. */
  objects: ReadonlyMap<string, KubeObject>;
  /** The lines of each file, by host and path. */
  files: ReadonlyMap<string, readonly string[]>;
}

interface AnswerStep extends Answer {
  line: string;
  unmet: readonly UnmetRequirement[];
}

/** Helm's own records change with every release, and the objects of the chart have the values. */
const isWrittenByUser = ({ metadata, type }: KubeObject): boolean =>
  type !== 'helm.sh/release.v1' &&
  (metadata?.managedFields ?? []).some(({ manager = '' }) => /^(kubectl|helm)/.test(manager));

/** A ClusterRole in place of a Role is the same answer in the wrong scope. */
const familyOf = ({ kind }: KubeObject): string => kind.replace(/^Cluster/, '');

function isSubsequence(lines: readonly string[], of: readonly string[]): boolean {
  let next = 0;
  for (const line of of) if (line === lines[next]) next += 1;
  return next === lines.length;
}

export class AnswerHistory {
  private readonly steps: AnswerStep[] = [];
  private readonly startKeys: ClusterState['etcd']['keys'];
  private readonly startRevision: number;
  private readonly startFiles: Answer['files'];

  constructor(
    private readonly lab: Pick<Lab, 'checks'>,
    start: ClusterState,
  ) {
    this.startKeys = { ...start.etcd.keys };
    this.startRevision = start.etcd.revision;
    this.startFiles = this.readFiles(start);
  }

  /** A draft is no answer, so only graded files and the hosts' configuration are read. */
  private readFiles(state: ClusterState): Answer['files'] {
    const graded = this.lab.checks.flatMap((check) =>
      check.kind === 'file' && 'path' in check ? String(check.path).replace(/^(?!\/)(~\/)?/, `${candidateHome}/`) : [],
    );
    const files = new Map<string, string[]>();
    for (const host of allMachines(state))
      for (const [path, { text }] of Object.entries(host.files))
        if (graded.includes(path) || /^\/etc\/(?!kubernetes\/)/.test(path))
          files.set(
            `${host.name}:${path}`,
            text.split('\n').flatMap((line) => line.trim() || []),
          );
    return files;
  }

  /** Call after each command line. */
  add(line: string, state: ClusterState, unmet: readonly UnmetRequirement[]): void {
    const objects = new Map<string, KubeObject>();
    for (const entry of Object.values(state.etcd.keys)) {
      const object = entry.modRevision > this.startRevision && (entry.value as KubeObject);
      // An object has no fields of kubectl once the user has removed them again.
      if (object && (isWrittenByUser(object) || this.steps.at(-1)?.objects.has(entry.key)))
        objects.set(entry.key, object);
    }
    this.steps.push({ line, unmet, objects, files: this.readFiles(state) });
  }

  private isGraded({ metadata }: KubeObject): boolean {
    const target = [metadata.name, metadata.namespace];
    return this.lab.checks.some(
      (check) => 'name' in check && deepEqual([check.name, 'namespace' in check ? check.namespace : undefined], target),
    );
  }

  private isWrongObject(key: string, object: KubeObject, step: Answer, final: Answer): boolean {
    const original = this.startKeys[key]?.value as KubeObject | undefined;
    const last = final.objects.get(key);
    const isCreated = original?.metadata.uid !== object.metadata.uid;
    const isRecreated = isCreated && last !== undefined && last.metadata.uid !== object.metadata.uid;
    // The user created it under a wrong name or in a wrong namespace, and then created the right one.
    const isSuperseded = [...final.objects].some(
      ([other, later]) => !step.objects.has(other) && !this.startKeys[other] && familyOf(later) === familyOf(object),
    );
    // A check can also require that the object does not exist.
    const isMisplaced = isCreated && (this.isGraded(object) ? last === undefined : isSuperseded);
    return isRecreated || isMisplaced || (last !== undefined && hasReplacedValue(original, object, last));
  }

  private isWrong(step: Answer, final: Answer): boolean {
    const isOverwritten = ([path, lines]: [string, readonly string[]]): boolean => {
      const original = new Set(this.startFiles.get(path));
      const [given, last = []] = [lines.filter((line) => !original.has(line)), final.files.get(path)];
      // A manifest can grow anywhere, but saved output only at its end. Otherwise, it was written again.
      const isOutput = original.size === 0 && path.endsWith('.txt');
      return !isSubsequence(given, isOutput ? last.slice(0, given.length) : last);
    };
    return (
      [...step.files].some(isOverwritten) ||
      [...step.objects].some(([key, object]) => this.isWrongObject(key, object, step, final))
    );
  }

  /** Call when the drill is solved. Returns the first command whose answer the user had to take back. */
  findSlip(): DrillSlip | undefined {
    const final = this.steps.at(-1);
    const wrong = final && this.steps.slice(0, -1).find((step) => this.isWrong(step, final));
    return wrong && { line: wrong.line, unmet: wrong.unmet };
  }
}
