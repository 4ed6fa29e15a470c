// One place in which the user's state differs from a reference. As an edit, it gives that place the reference's value.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { HostFile, InstalledPackage } from '#linux/host/state.ts';

/** An index is that of the user's list. The index after its last entry adds one. */
export type FieldPath = readonly (string | number)[];

export interface Place {
  /** The ID of an object, a path, or the name of a package, a kernel setting or a unit. */
  subject: string;
  /** Undefined for an object. */
  host?: string | undefined;
  /** The reference's object or file, if the user chose another name. */
  counterpart?: string | undefined;
  /** The difference from the reference, if this edit writes a value of the user's instead of the reference's. */
  adaptedFrom?: Difference;
}

interface Change<Type, Value> {
  type: Type;
  mine: Value;
  reference: Value;
}

export type FieldChange = Change<'field', unknown> & { path: FieldPath };

/** `path` leads to a multiline string, and is empty for a whole file. `line` is the index of the first line. */
export type LinesChange = Change<'lines', readonly string[]> & { path: FieldPath; line: number };

/** What the user chose for the latest revision of a Helm release. */
export interface ReleaseSummary {
  chart: string | undefined;
  chartVersion: string | undefined;
  values: object;
  status: string | undefined;
  revision: number;
}

export type FieldDifference = Place & FieldChange;
export type LinesDifference = Place & LinesChange;
export type PartDifference = FieldDifference | LinesDifference;
type ObjectDifference = Place & Change<'object', KubeObject | undefined>;
export type FileDifference = Place & Change<'file', Omit<HostFile, 'at'> | undefined>;

/** `records` are the Secrets that store the reference's revisions. */
export type ReleaseDifference = Place & Change<'release', ReleaseSummary | undefined> & { records: KubeObject[] };

/** The wrong `kubeadm init` or `kubeadm join` has run on the host, which only a reset repairs. */
export type BootstrapDifference = Place & { type: 'bootstrap'; mistake: 'worker' | 'separate' | `--${string}` };

/** Changes no value. `rescale` scales a workload to zero and back, if its old Pods must be gone first. */
export type Restart = Place & { type: 'restart'; method: 'unit' | 'pods' | 'rescale' | 'recreate' };

export type Difference =
  | PartDifference
  | ObjectDifference
  | FileDifference
  | ReleaseDifference
  | BootstrapDifference
  | Restart
  | (Place & Change<'package', InstalledPackage | undefined>)
  | (Place & Change<'kernel', unknown> & { path: FieldPath })
  /** The values say whether the unit is active. */
  | (Place & Change<'unit', boolean>);

export const isRestart = (difference: Difference): difference is Restart => difference.type === 'restart';

export const isPart = (difference: Difference): difference is PartDifference =>
  difference.type === 'field' || difference.type === 'lines';

export const isModule = (difference: Difference): boolean =>
  difference.type === 'kernel' && difference.path[0] === 'modules';

export const pathOf = (difference: Difference): FieldPath => ('path' in difference ? difference.path : []);

/** The name of the field, or of the list that has the entry. */
export const keyOf = (difference: Difference): string =>
  pathOf(difference).findLast((key) => typeof key === 'string') ?? '';

export const isSameSubject = (a: Place, b: Place): boolean => a.host === b.host && a.subject === b.subject;

const lacksSide = (difference: Difference, side: 'mine' | 'reference'): boolean =>
  difference.type === 'lines' ? difference[side].length === 0 : 'mine' in difference && difference[side] === undefined;

/** Only the reference has something in this place. */
export const isMissing = (difference: Difference): boolean => lacksSide(difference, 'mine');

/** Only the user has something in this place. */
export const isExtra = (difference: Difference): boolean => lacksSide(difference, 'reference');

/** The outermost list of a field other than the containers, or else its parent. */
export function sectionOf(difference: Difference): FieldPath {
  const path = pathOf(difference);
  const list = path.findIndex((key, i) => typeof key === 'number' && !/ontainers$/.test(String(path[i - 1])));
  if (list >= 0) return path.slice(0, list);
  const isTopLevel = path.length <= 2 || typeof path.at(-2) === 'number' || path.at(-2) === 'spec';
  return difference.type === 'lines' || isTopLevel ? path : path.slice(0, -1);
}

/** Whether each of two fields of an object has the value that belongs in the other. */
export const isSwap = (a: Difference, b: Difference): boolean =>
  a.type === 'field' &&
  b.type === 'field' &&
  isSameSubject(a, b) &&
  [a.mine, b.mine].every((value) => value !== undefined && typeof value !== 'object') &&
  a.mine === b.reference &&
  a.reference === b.mine;

/** Whether the user has one key of a map instead of another. */
export const isKeyReplacement = (a: Difference, b: Difference): boolean =>
  isSameSubject(a, b) &&
  [a, b].every((each) => each.type === 'field' && typeof each.path.at(-1) === 'string') &&
  pathOf(a).slice(0, -1).join() === pathOf(b).slice(0, -1).join() &&
  ((isMissing(a) && isExtra(b)) || (isExtra(a) && isMissing(b)));

export const isSameSection = (a: Difference, b: Difference): boolean =>
  isSameSubject(a, b) && sectionOf(a).join() === sectionOf(b).join();

function summarizeValues(difference: Difference): unknown {
  switch (difference.type) {
    case 'object':
      return difference.mine !== undefined;
    case 'file':
      return [difference.mine?.text, difference.mine?.mode, difference.mine?.owner];
    case 'restart':
      return difference.method;
    case 'bootstrap':
      return difference.mistake;
    default:
      return [difference.mine, difference.reference];
  }
}

/** Equal for the same difference in another state, where list entries and lines may have moved. */
export function signatureOf(difference: Difference): string {
  const { type, host, subject, counterpart = subject } = difference;
  const keys = pathOf(difference).filter((key) => typeof key === 'string');
  return JSON.stringify([type, host, counterpart, keys, summarizeValues(difference)]);
}
