// The built kubectl agrees with the recordings. A process per command is 50 times slower than running in-process.

import { onTestFinished } from 'vitest';
import { baselineRelease } from '#releases/index.ts';
import type { Property } from '../explore/property.ts';
import { expectRecorded, profileOf, recordingStartTime, replay, sessionsOf, topics } from '../recorded/recordings.ts';
import { commandTime } from '../recorded/user.ts';
import { ShippedUser } from './user.ts';

const sessions = topics.clients.flatMap(sessionsOf);

/** A recording that builds its own kubeconfig gets the notice about real clusters, which `shellSafety.proof.ts` tests. */
class ReplayingUser extends ShippedUser {
  override type(line: string, input?: string) {
    this.commandTime = commandTime(line);
    // Helm's help shows the variable's effect, and the recordings were made without it.
    delete this.env.NO_COLOR;
    // A script may change such a file only with the flag.
    const result = super.type(
      line.replace(/^export KUBECONFIG=([^:;]+); kubectl config/, 'kubectl --kubeconfig $1 config'),
      input,
    );
    const notice = /^cka-lab: KUBECONFIG names .*\n/gm;
    return { ...result, stdout: result.stdout.replace(notice, ''), stderr: result.stderr.replace(notice, '') };
  }
}

export const builtRecordings: Property = {
  name: 'built-recordings',
  seconds: 15,
  listSubjects: () => sessions,
  examples: [[sessions[0]!, 0]],
  isUnavailable: process.platform !== 'linux',
  ignoresSeed: true,
  async run(session) {
    const template = new ShippedUser(recordingStartTime);
    onTestFinished(() => template.leave());
    template.type(
      `cka-lab cluster new --profile ${profileOf(session)} --kubernetes ${baselineRelease.name}; cka-lab clock advance 1h; cka-lab clock advance 1h`,
    );
    expectRecorded(session, await replay(session, (files) => new ReplayingUser(template, files)));
  },
};
