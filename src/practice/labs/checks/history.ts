// The `history` check: conditions that held at all times, or at least once, since the lab started.

import { formatTime, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import { buildSelectionMatcher, type ObjectVersion, type RecordedHistory } from '#kubernetes/client/index.ts';
import { type Json, withoutNulls } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { isCelTrue, toCel } from '../cel.ts';
import { keptField } from './client.ts';
import { type CheckCondition, conditionsField, evaluateConditions, expressionsOf } from './condition.ts';
import type { CheckKind, CheckSpec, Finding } from './kind.ts';
import { type CheckTarget, reportTarget, targetFields, targetVariableName } from './target.ts';

export interface HistorySpec extends CheckSpec, CheckTarget {
  with?: Record<string, CheckTarget>;
  always?: CheckCondition[];
  ever?: CheckCondition[];
  kept?: boolean;
}

/** The CEL variables at one point in time. */
interface Moment {
  at: Instant;
  variables: Record<string, unknown>;
}

/** Tracks the objects of one target as they are created, updated and deleted. */
class TargetTracker {
  private readonly there = new Map<string, KubeObject>();
  private readonly seen = new Map<string, KubeObject>();
  private readonly selects: ReturnType<typeof buildSelectionMatcher>;

  constructor(private readonly target: CheckTarget) {
    this.selects = buildSelectionMatcher(target);
  }

  /** Applies an object version and returns whether it affects this target. */
  note({ resource, object, deleted }: ObjectVersion): boolean {
    const { uid = '' } = object.metadata;
    const selected = this.selects(resource, object);
    if (!selected && !this.there.has(uid)) return false;
    if (deleted || !selected) this.there.delete(uid);
    else this.there.set(uid, object);
    this.seen.set(uid, object);
    return true;
  }

  /** The named object (null if it does not exist), or the list of matching objects. */
  get now(): Json {
    const objects = [...this.there.values()];
    return celOf(this.target.name === undefined ? objects : (objects[0] ?? null));
  }

  /** Every object that has matched so far, each in its last version. */
  get ever(): Json {
    return celOf([...this.seen.values()]);
  }
}

/** Objects are immutable, so each is converted to a CEL value only once. */
const converted = new WeakMap<object, unknown>();

function celOf(value: Json): Json {
  if (value === null) return null;
  if (Array.isArray(value)) return value.map(celOf);
  return converted.getOrInsertComputed(value, () => toCel(withoutNulls(value)));
}

/** Yields the initial state, then every moment at which an object that the conditions use changed. */
function* momentsOf(spec: HistorySpec, past: RecordedHistory): Generator<Moment> {
  const main = new TargetTracker(spec);
  const others = Object.entries(spec.with ?? {}).map(([name, target]) => [name, new TargetTracker(target)] as const);
  const tracks = [main, ...others.map(([, track]) => track)];
  for (const version of past.begin) for (const track of tracks) track.note(version);

  const begin = main.now;
  const moment = (at: Instant): Moment => ({
    at,
    variables: {
      ...Object.fromEntries(others.map(([name, track]) => [name, track.now])),
      [targetVariableName(spec)]: main.now,
      seen: main.ever,
      begin,
    },
  });
  yield moment(past.since);
  for (const version of past.later)
    if (tracks.filter((track) => track.note(version)).length > 0) yield moment(version.at);
}

const formatTimeOfDay = (at: Instant): string => formatTime(at).slice(11, 19);

/** Reports the first moment at which an `always` condition was false. */
function checkAlways(condition: CheckCondition, spec: HistorySpec, past: RecordedHistory): Finding[] {
  for (const { at, variables } of momentsOf(spec, past)) {
    const [finding] = evaluateConditions([condition], variables);
    if (finding)
      return [{ expected: `${finding.expected} at all times`, found: `${finding.found} (at ${formatTimeOfDay(at)})` }];
  }
  return [];
}

/** Reports the current state if an `ever` condition has never been true. */
function checkEver(condition: CheckCondition, spec: HistorySpec, past: RecordedHistory): Finding[] {
  let latest: Record<string, unknown> | undefined;
  for (const { variables } of momentsOf(spec, past)) {
    if (isCelTrue(condition.that, variables)) return [];
    latest = variables;
  }
  const [last] = latest ? evaluateConditions([condition], latest) : [];
  return last
    ? [{ expected: `${last.expected} at least once`, found: `this has not happened (currently: ${last.found})` }]
    : [];
}

export const history: CheckKind<HistorySpec> = {
  kind: 'history',
  description:
    'Conditions that held at all times (always) or at least once (ever) since the lab started, for one object (by name) or several (by selector)',
  protects: ({ ever, kept }) => ever === undefined || kept === true,
  fields: {
    ...targetFields,
    with: {
      type: 'object',
      description:
        'Further variables for the conditions, as of the same moment: an object if a name is given (null if it did not exist), otherwise a list',
      additionalProperties: {
        type: 'object',
        properties: targetFields,
        required: ['resource'],
        additionalProperties: false,
      },
    },
    always: {
      ...conditionsField,
      description:
        'Conditions that must have held at all times. They see `object` or `objects` at that moment, `begin` at the start of the lab, and `seen`, the last version of every object so far',
    },
    ever: { ...conditionsField, description: 'Conditions that must have held at least once' },
    kept: keptField,
  },
  required: ['resource'],
  expressions: ({ always, ever }) => [...expressionsOf(always), ...expressionsOf(ever)],
  variables: (spec) => [targetVariableName(spec), 'seen', 'begin'],
  records: ({ resource, namespace, name, selector, with: others = {} }) => [
    { resource, namespace, name, selector },
    ...Object.values(others),
  ],
  run(spec, { world: { past } }) {
    for (const target of [spec, ...Object.values(spec.with ?? {})]) reportTarget(target);
    if (!past)
      return [
        {
          expected: 'a history of changes',
          found: 'none, because an earlier version of cka-lab started this lab; reset the lab',
        },
      ];
    return [
      ...(spec.always ?? []).flatMap((condition) => checkAlways(condition, spec, past)),
      ...(spec.ever ?? []).flatMap((condition) => checkEver(condition, spec, past)),
    ];
  },
};
