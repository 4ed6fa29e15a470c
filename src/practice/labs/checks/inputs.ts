// Records what a check reads while it is graded. Each reader reports its own access, including that of something missing.
import { parseSelector } from '#kubernetes/apimachinery/labels.ts';
import { EffectLog, type FileAccess, type KubectlInvocation, type ObjectTarget } from '#lib/effects.ts';

/** Without a name, this is a list. Without a namespace, it covers all of them. */
export interface ObjectInput extends ObjectTarget {
  selector?: string | undefined;
}

/** What a program in the cluster reads on behalf of a check, such as a proxy during a probe, is not included. */
export interface CheckInputs {
  objects: readonly ObjectInput[];
  /** A file without a host is in the user's directory, or at an absolute path on the work host. */
  files: readonly FileAccess[];
  /** What the failed conditions have read of those objects, such as `Deployment spec.replicas`. */
  fields: readonly string[];
  /** The literals that the failed conditions require, and the peers and ports that a policy must allow. */
  values: readonly string[];
}

export class InputLog {
  private readonly lists: { [List in keyof CheckInputs]: Map<string, CheckInputs[List][number]> } = {
    objects: new Map(),
    files: new Map(),
    fields: new Map(),
    values: new Map(),
  };

  add<List extends keyof CheckInputs>(list: List, entry: CheckInputs[List][number]): void {
    this.lists[list].set(JSON.stringify(entry), entry);
  }

  summarize(): CheckInputs {
    const { objects, files, fields, values } = this.lists;
    return {
      objects: [...objects.values()],
      files: [...files.values()],
      fields: [...fields.values()],
      values: [...values.values()],
    };
  }
}

let activeLog: InputLog | undefined;

/** Undefined unless a check is being graded. */
export const getInputLog = (): InputLog | undefined => activeLog;

export function recordInputs<Result>(log: InputLog | undefined, read: () => Result): Result {
  const outer = activeLog;
  activeLog = log;
  try {
    return read();
  } finally {
    activeLog = outer;
  }
}

/** For a search that only improves a finding, such as that for a misspelled name. */
export const withoutRecording = <Result>(read: () => Result): Result => recordInputs(undefined, read);

/** Receives the effects of a check's shell commands. */
export class ShellInputLog extends EffectLog {
  override noteLookup(file: FileAccess): void {
    activeLog?.add('files', file);
  }

  override addKubectl({ targets }: KubectlInvocation): void {
    for (const target of targets) activeLog?.add('objects', target);
  }
}

/** The kind of a custom resource that is not installed is known only in lowercase. */
export const hasKind = (input: ObjectInput, kind: string): boolean => input.kind.toLowerCase() === kind.toLowerCase();

export const coversObject = (
  input: ObjectInput,
  { kind, name, namespace }: ObjectTarget,
  labels: Readonly<Record<string, string>> = {},
): boolean =>
  hasKind(input, kind) &&
  (input.name ?? name) === name &&
  (!namespace || (input.namespace ?? namespace) === namespace) &&
  (!input.selector || parseSelector(input.selector).matches(labels));
