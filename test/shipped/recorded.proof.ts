// Replays real-cluster recordings against the built kubectl, sampling sessions evenly across topics.
import { afterAll, describe, it } from 'vitest';
import { recordingStartTime, expectRecorded, profileOf, replay, sessionsOf, topics } from '../recorded/recordings.ts';
import { fullTier } from '../sampling.ts';
import { ShippedUser } from './user.ts';

// Sampling interval. A process per command is 50 times slower than running in-process.
const every = 10;
const sessions = topics.clients.flatMap(sessionsOf).filter((_, i) => i % every === 0);

describe('replayed against the built kubectl', () => {
  /** One template user per profile, each with a fresh cluster. */
  const first = new Map<string, ShippedUser>();
  afterAll(() => {
    for (const user of first.values()) user.leave();
  });

  function userForProfile(profile: string): ShippedUser {
    const user = first.get(profile) ?? new ShippedUser(recordingStartTime);
    if (!first.has(profile))
      user.type(`cka-lab cluster new --profile ${profile}; cka-lab clock advance 1h; cka-lab clock advance 1h`);
    first.set(profile, user);
    return user;
  }

  for (const [i, session] of sessions.entries())
    it(session, i === 0 ? {} : fullTier(i), async () =>
      expectRecorded(
        session,
        await replay(session, (files) => new ShippedUser(userForProfile(profileOf(session)), files)),
      ),
    );
});
