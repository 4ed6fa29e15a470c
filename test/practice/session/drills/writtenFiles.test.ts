import { expect, it } from 'vitest';
import { copyClusterState } from '#cluster/copy.ts';
import { listWrittenFiles } from '#practice/session/drills/accuracy/steps.ts';
import { openPrompt } from '#practice/session/drills/accuracy/trial.ts';
import { User } from '../../../damage/user.ts';

it("finds the files that an editor has saved, but not those in the cluster's own directories", () => {
  const user = new User();
  const before = copyClusterState(user.cluster.state);
  // Like an editor's writes, these are not among the effects of the line.
  user.succeed('echo text | tee /root/answer.txt /etc/motd /etc/kubernetes/note /var/lib/note', 'node01');
  const effects = openPrompt(user.cluster)('true');

  expect(listWrittenFiles(effects, before, user.cluster.state)).toEqual([
    { host: 'node01', path: '/root/answer.txt' },
    { host: 'node01', path: '/etc/motd' },
  ]);
});
