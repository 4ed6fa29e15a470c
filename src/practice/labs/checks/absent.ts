// The `absent` check: objects that must not exist.
import { isCelTrue, toCel } from '../cel.ts';
import { withoutRecording } from './inputs.ts';
import type { CheckKind, CheckSpec } from './kind.ts';
import {
  type CheckTarget,
  kindOfResource,
  listTargetObjects,
  reportTarget,
  resolveWithVariables,
  targetFields,
  withField,
} from './target.ts';

export interface AbsentSpec extends CheckSpec, CheckTarget {
  with?: Record<string, CheckTarget>;
  /** A CEL expression on each `object`. Only matching objects are forbidden. */
  where?: string;
  expect: string;
  /** The object exists at the start, so deleting it is part of the task. */
  goal?: boolean;
}

export const absent: CheckKind<AbsentSpec> = {
  kind: 'absent',
  description: 'Objects that must not exist',
  protects: ({ goal }) => goal !== true,
  fields: {
    ...targetFields,
    with: withField,
    where: {
      type: 'string',
      minLength: 1,
      description: 'A CEL expression on each `object`: only objects for which it is true are forbidden',
    },
    expect: { type: 'string', minLength: 1, description: 'The text shown as Expected' },
    goal: {
      type: 'boolean',
      description: 'True if the object exists at the start, so that deleting it is part of the task',
    },
  },
  required: ['resource', 'expect'],
  expressions: ({ where }) => (where === undefined ? [] : [where]),
  variables: () => ['object'],
  anywhere: () => true,
  run(spec, { world }) {
    const { name, where } = spec;
    const others = toCel(resolveWithVariables(world, spec.with)) as Record<string, unknown>;
    reportTarget(spec);
    const matches = withoutRecording(() => listTargetObjects(world.client, spec)).filter(
      (object) =>
        (name === undefined || object.metadata.name === name) &&
        (where === undefined || isCelTrue(where, { ...others, object: toCel(object) })),
    );
    return matches.length === 0
      ? []
      : [
          {
            expected: spec.expect,
            found: matches.map(({ metadata }) => `${kindOfResource(spec.resource)} ${metadata.name}`).join(', '),
          },
        ];
  },
};
