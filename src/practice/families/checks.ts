// The checks of a generated task, typed by kind, and their builders.
// docs/writing-labs.md describes the kinds and their fields.
import type { AbsentSpec } from '../labs/checks/absent.ts';
import type { AuthzSpec } from '../labs/checks/authz.ts';
import type { CheckCondition } from '../labs/checks/condition.ts';
import type { ConvergeSpec } from '../labs/checks/converge.ts';
import type { DnsSpec } from '../labs/checks/dns.ts';
import type { FileSpec } from '../labs/checks/file.ts';
import type { HistorySpec } from '../labs/checks/history.ts';
import type { HostSpec } from '../labs/checks/host.ts';
import type { ObjectCheckSpec } from '../labs/checks/object.ts';
import type { OutputSpec } from '../labs/checks/output.ts';
import type { ProbeSpec } from '../labs/checks/probe.ts';
import type { ProtectedSelection } from '../labs/checks/protection/spec.ts';
import type { RebootSpec } from '../labs/checks/reboot.ts';
import type { ScriptCheckSpec } from '../labs/checks/script.ts';
import type { CheckTarget } from '../labs/checks/target.ts';
import type { UnchangedSpec } from '../labs/checks/unchanged.ts';
import { type OptionalItems, presentItems } from './text.ts';

interface CheckSpecsByKind {
  absent: AbsentSpec;
  authz: AuthzSpec;
  converge: ConvergeSpec;
  dns: DnsSpec;
  file: FileSpec;
  history: HistorySpec;
  host: HostSpec;
  object: ObjectCheckSpec;
  output: OutputSpec;
  probe: ProbeSpec;
  reboot: RebootSpec;
  script: ScriptCheckSpec;
  unchanged: UnchangedSpec;
}

/** Unlike in lab.yaml, the weights are relative: they are scaled to add up to 100. */
export type TaskCheck = {
  [Kind in keyof CheckSpecsByKind]: CheckSpecsByKind[Kind] & { kind: Kind; why: string };
}[keyof CheckSpecsByKind] & {
  /** Becomes `after`: the IDs of the checks whose items must be done first. A final `*` matches any ending. */
  needs?: readonly string[];
};

/** A condition that a CEL expression has a value, which may be a list or a map. */
export const expectValue = (expression: string, value: unknown, expect: string): CheckCondition => ({
  that: `${expression} == ${JSON.stringify(value)}`,
  expect,
  found: expression,
});

export interface SettingCondition extends CheckCondition {
  setting: { id: string; title: string };
}

/** Gives a separately requested setting a check of its own, whose ID ends with `id`. Conditions can share one. */
export const asSetting = (id: string, title: string, condition: CheckCondition): SettingCondition => ({
  ...condition,
  setting: { id, title },
});

/** A condition whose Found line is a fixed text. */
export const expectThat = (that: string, expect: string, found: string): CheckCondition => ({
  that,
  expect,
  found: JSON.stringify(found),
});

/** CEL that replaces a quantity with `required` if they are equal, such as 163840Ki and 160Mi. */
export const normalizeQuantity = (expression: string, required: string): string =>
  `[string(${expression})].map(q, isQuantity(q) && quantity(q) == quantity("${required}") ? "${required}" : q)[0]`;

/** A condition that a CEL list is empty. Its items are the Found line. */
export const expectNone = (list: string, expect: string): CheckCondition => ({
  that: `size(${list}) == 0`,
  expect,
  found: list,
});

export type NamedTarget = CheckTarget & { namespace: string; name: string };

export const objectCheck = (
  target: CheckTarget,
  id: string,
  title: string,
  why: string,
  ...conditions: OptionalItems<CheckCondition>
): TaskCheck & { kind: 'object' } => ({
  id,
  kind: 'object',
  title,
  why,
  weight: 20,
  ...target,
  conditions: presentItems(conditions),
});

/** Grades a constraint on an object that the user creates. It holds while that object does not exist. */
export const constraintCheck = (
  target: CheckTarget,
  id: string,
  title: string,
  why: string,
  ...conditions: OptionalItems<CheckCondition>
): TaskCheck & { kind: 'object' } => ({
  ...objectCheck(target, id, title, why, ...conditions),
  weight: 8,
  kept: true,
  ifExists: true,
});

/** Grades a constraint on an existing object that the user edits. Found lists the changes. */
export const limitChanges = (
  target: CheckTarget,
  id: string,
  title: string,
  why: string,
  condition: NonNullable<UnchangedSpec['condition']>,
): TaskCheck => ({ id, kind: 'unchanged', title, why, weight: 8, ...target, allowRecreate: true, condition });

/** Marks a constraint that forbids only an addition to what the user writes. Breaking it costs only its weight. */
export const asSlight = <Check extends TaskCheck>(check: Check): Check => ({ ...check, slight: true });

/** Grades a constraint such as "Do not modify the Pods". A task can have one such check. */
export const protectObjects = (
  title: string,
  why: string,
  weight: number,
  ...objects: OptionalItems<ProtectedSelection>
): TaskCheck => ({ id: 'unchanged', kind: 'unchanged', title, why, weight, objects: presentItems(objects) });

/** Selects the Pods of a namespace. A Pod that has a controller may be replaced, but not edited. */
export const selectExistingPods = (namespace: string): ProtectedSelection[] => [
  { resource: 'pods', namespace, fields: [], allowRecreate: true },
  { resource: 'pods', namespace, includeOwned: true, allowDelete: true, allowRecreate: true },
];

/** Grades "Do not change any other settings". `changed` lists the paths that the task is about. */
export const protectOtherSettings = (target: NamedTarget, kind: string, changed: readonly string[]): TaskCheck => ({
  id: 'other-settings',
  kind: 'unchanged',
  title: changed.length > 0 ? `The other settings of the ${kind} are unchanged` : `The ${kind} is unchanged`,
  why: 'The application relies on its existing settings, so an unrelated change can break it.',
  weight: 8,
  objects: [{ ...target, allowRecreate: true, ...(changed.length > 0 && { ignore: [...changed] }) }],
});
