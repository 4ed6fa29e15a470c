// The findings that a check reports when the API server is unreachable or returns an error.
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { ConnectionRefusedError } from '#kubernetes/client/index.ts';
import type { CheckSpec, Finding } from './kind.ts';
import { SearchLimitError } from './sets/solver.ts';

const expected = 'a working API server';

/** The finding for a resource type that the user should have defined, or should not have deleted. */
const unknownKind = ({ resource }: CheckSpec & { resource?: string }): Finding => ({
  expected: resource ? `the resource type ${resource}` : 'the resource types of this task',
  found: 'the API server does not have this resource type',
});

/** Returns the finding for an API failure, and rethrows any other error. */
export function describeApiError(spec: CheckSpec, error: unknown): Finding {
  if (error instanceof ConnectionRefusedError)
    return { expected, found: 'the API server is not reachable', awaited: { kind: 'apiServer' } };
  if (error instanceof SearchLimitError)
    return { expected: 'rules that can be compared with the task', found: 'the rules are too complex' };
  if (error instanceof ApiError) return error.code === 404 ? unknownKind(spec) : { expected, found: error.message };
  throw error;
}

/** Returns the findings of `evaluate`, or a finding for the API failure that prevented it. */
export function catchApiErrors(spec: CheckSpec, evaluate: () => readonly Finding[]): readonly Finding[] {
  try {
    return evaluate();
  } catch (error) {
    return [describeApiError(spec, error)];
  }
}
