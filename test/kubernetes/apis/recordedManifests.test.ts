// Validates every workload manifest in the recordings. The errors must match those of the real API server, and accepted
// manifests must have none.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadSession } from '../../recorded/session.ts';
import { decodeWithDefaults, errorsOnCreate, prepareForStorage, uid } from './objects.ts';

const recorded = join(import.meta.dirname, '../../recorded');
const kinds = [
  'Pod',
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
  'ReplicationController',
];

interface Step {
  kind: string;
  command: string;
  stderr: string[];
}

/** Returns the validation errors that the real API server reported. */
function recordedErrors(step: Step): string[] {
  return step.stderr
    .filter((line) => line.startsWith('* ') || / is invalid: ./.test(line))
    .map((line) => line.replace(/^\* |^.* is invalid: /, ''))
    .map((line) => line.replace(/[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g, uid));
}

const sessions = readdirSync(recorded, { recursive: true, encoding: 'utf8' }).filter((path) =>
  path.endsWith('.session'),
);

const cases = sessions.flatMap((path) => {
  const { steps, files } = loadSession(join(recorded, path)) as { steps: Step[]; files: Record<string, string> };
  return steps.flatMap((step) => {
    const file = /^kubectl (?:apply|create) -f (\S+\.yaml)$/.exec(step.command ?? '')?.[1];
    // Manifests that cannot be parsed or have no name never reach validation.
    const unread = step.stderr?.some((line) => /BadRequest|error:|no matches for kind/.test(line));
    return file && files[file] && !unread
      ? [{ name: `${path}: ${step.command}`, text: files[file], expected: recordedErrors(step) }]
      : [];
  });
});

describe('manifests in the recordings', () => {
  for (const { name, text, expected } of cases) {
    if (!kinds.some((kind) => new RegExp(`^kind: ${kind}$`, 'm').test(text))) continue;
    it(name, () => {
      const objects = decodeWithDefaults(text).filter((object) => kinds.includes(object.kind));
      expect(objects.flatMap((object) => errorsOnCreate(prepareForStorage(object)))).toEqual(expected);
    });
  }
});
