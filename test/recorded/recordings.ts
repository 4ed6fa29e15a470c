// Replays sessions recorded on a real cluster and checks the results against the list of known failures.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, describe, expect, it } from 'vitest';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { ProfileName } from '#cluster/profiles/index.ts';
import { releaseOf } from '#releases/index.ts';
import { findRealProgram } from '../realPrograms.ts';
import { HostUser } from './hostUser.ts';
import { type Mask, maskClientOutput, maskNodeOutput } from './mask.ts';
import { matchesRecording } from './match.ts';
import { formatStep, loadSession, type RunStep, splitLines } from './session.ts';
import { SimulatedUser, type UserCommandResult } from './user.ts';

const folder = import.meta.dirname;
export const recordingStartTime = Date.parse('2026-03-02T10:00:00Z');
/** Cluster age at the start of a session, old enough for the default namespace's Events to have expired. */
const age = 2 * 3600_000;

/** Maps a session to the 1-based numbers of its commands that do not match yet. The list may only shrink. */
export type KnownFailures = Record<string, number[]>;

const readKnownFailures = (): KnownFailures => JSON.parse(readFileSync(join(folder, 'failing.json'), 'utf8'));

const listDirectories = (path: string): string[] =>
  readdirSync(join(folder, path), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
    .sort();

/** The topics of each set of recordings. */
export const topics = {
  clients: listDirectories('.').filter((name) => name !== 'nodes'),
  nodes: listDirectories('nodes').map((name) => `nodes/${name}`),
};

const isNodeSession = (session: string): boolean => session.startsWith('nodes/');

export const sessionsOf = (topic: string): string[] =>
  readdirSync(join(folder, topic))
    .filter((name) => name.endsWith('.session'))
    .sort()
    .map((name) => `${topic}/${name}`);

const initialStates = new Map<string, string>();

/** Returns the value of a line such as `# profile: kubeadm`. */
const readHeader = (session: string, key: string): string | undefined =>
  new RegExp(`^# ${key}: (\\S+)$`, 'm').exec(readFileSync(join(folder, session), 'utf8'))?.[1];

export const profileOf = (session: string): ProfileName => (readHeader(session, 'profile') ?? 'plain') as ProfileName;

/** Returns a cluster in the state in which the recording started. */
function clusterOf(session: string): ClusterState {
  const profile = profileOf(session);
  const release = releaseOf(readHeader(session, 'kubernetes'));
  const key = `${profile} ${release.name}`;
  let text = initialStates.get(key);
  if (text === undefined) {
    const cluster = new Cluster(Cluster.create({ profile, release, now: recordingStartTime }), false);
    // Advance in two steps, because history is compacted only after the interval has elapsed twice.
    for (const part of [0.5, 1]) cluster.advance(recordingStartTime + part * age);
    text = JSON.stringify(cluster.state);
    initialStates.set(key, text);
  }
  return JSON.parse(text);
}

interface Verdict {
  number: number;
  matches: boolean;
  recorded: string;
  here: string;
}

function compareStep(step: RunStep, result: UserCommandResult, mask: Mask): Omit<Verdict, 'number'> {
  const actual = { ...step, ...result, stdout: splitLines(result.stdout), stderr: splitLines(result.stderr) };
  const format = (run: RunStep): string =>
    formatStep({ ...run, stdout: splitLines(mask(run.stdout)), stderr: splitLines(mask(run.stderr)) });
  return { matches: matchesRecording(step, actual, mask), recorded: format(step), here: format(actual) };
}

/** Runs the commands of a recording. */
export interface ReplayDriver {
  type(line: string): UserCommandResult | Promise<UserCommandResult>;
  typeOnHost?(host: string, line: string): UserCommandResult;
  wait(seconds: number): void;
  leave?(): void;
}

/** Replays a session and returns the recorded and actual output of each compared command. */
export async function replay(
  session: string,
  createDriver = (files: Readonly<Record<string, string>>): ReplayDriver =>
    new (isNodeSession(session) ? HostUser : SimulatedUser)(clusterOf(session), files),
): Promise<Verdict[]> {
  const { steps, files } = loadSession(join(folder, session));
  const mask = isNodeSession(session) ? maskNodeOutput : maskClientOutput;
  const driver = createDriver(files);
  const verdicts: Verdict[] = [];
  let number = 0;
  try {
    for (const step of steps) {
      if (step.kind === 'wait') driver.wait(step.seconds);
      if (step.kind !== 'run') continue;
      number++;
      const result = step.host ? driver.typeOnHost?.(step.host, step.command) : await driver.type(step.command);
      if (!result) throw new Error(`${session} has commands for a node, so it belongs in nodes/`);
      if (!step.unstable) verdicts.push({ number, ...compareStep(step, result, mask) });
    }
  } finally {
    driver.leave?.();
  }
  return verdicts;
}

/** Asserts that every output matches the recording, except for known failures. */
export function expectRecorded(session: string, verdicts: readonly Verdict[]): void {
  const known = readKnownFailures()[session] ?? [];
  for (const { number, matches, recorded, here } of verdicts) {
    if (known.includes(number) || matches) continue;
    assert.fail(here, recorded, `command ${number} differs from the recording`);
  }
}

const hasGnuTools = process.platform === 'linux' && findRealProgram(['sed'], /\(GNU sed\)/) !== undefined;

/** Defines the tests for one topic. */
export function testTopic(topic: string): void {
  const failing = readKnownFailures();
  // Pipelines and editors run in this computer's bash, with the GNU tools that the recordings used.
  describe.skipIf(!hasGnuTools)(topic, () => {
    for (const session of sessionsOf(topic)) {
      it(session, async () => {
        const verdicts = await replay(session);
        const known = failing[session] ?? [];
        expectRecorded(session, verdicts);
        const repaired = verdicts
          .filter(({ number, matches }) => matches && known.includes(number))
          .map(({ number }) => number);
        expect(repaired, 'these agree now: npx tsx scripts/recordings.ts takes them off the list').toEqual([]);
      });
    }
  });
}
