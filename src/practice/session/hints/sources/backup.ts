// The hints for a copy that the user has left among the static Pod manifests. While the kubelet runs it, no edit of the
// original has any effect, so it comes before the task's fault.
import type { ClusterState } from '#cluster/index.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { asCode } from '../../../diagnosis/phrases.ts';
import { runOnHost } from '../../../diagnosis/repair/hostSteps.ts';
import { listManifests, listOverridingFiles, type OverridingFile } from '../../../why/hosts/duplicateManifests.ts';
import { escapeText } from '../text.ts';
import type { HintContext, HintSteps } from '../types.ts';

/** A file that was there at the start is the task's own fault. */
function isUsersCopy({ host, path, original }: OverridingFile, start: ClusterState | undefined): boolean {
  const initial = listManifests(start?.hosts.find(({ name }) => name === host));
  return initial.includes(original) && !initial.includes(path);
}

/** Returns undefined if the diagnosis is about the backup, because its repair has been tested against the checks. */
export function followBackup({ withState, loadWork, diagnosis, words }: HintContext): HintSteps | undefined {
  const files = withState((state) => state.hosts.flatMap(listOverridingFiles));
  const backup = files.find((file) => isUsersCopy(file, loadWork()?.task.start));
  const tested = diagnosis?.repair.length && !diagnosis.isGuess ? diagnosis.subjects : [];
  if (!backup || tested.includes(backup.path)) return undefined;

  const { host, path, original } = backup;
  const params = { host, backup: asCode(path, 200), original: asCode(original, 200) };
  return {
    key: `backup ${host}:${path}`,
    way: [],
    differs: escapeText(words.format('diagnosis.hint.backup', params)),
    repair: [withState((state) => runOnHost(state, { host, subject: path }, `mv ${quoteWord(path)} /root/`))],
    isSlip: true,
  };
}
