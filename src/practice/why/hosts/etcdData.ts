// Explains an etcd whose data directory was moved or replaced while it ran. Its mount follows the old directory.
import { databasePath } from '#cluster/etcd/directories.ts';
import { nodeNameOf } from '#linux/host/index.ts';
import { sentence, step } from '../steps.ts';
import type { Explainer, Symptom, WhyContext } from '../types.ts';

export function listReplacedDataSymptoms({ cluster: { state } }: WhyContext): Symptom[] {
  return state.hosts.flatMap((host) => {
    const { directory, marksFile } = state.data?.members?.[host.name] ?? {};
    if (!directory || !marksFile || host.files[databasePath(directory)]?.isOpen) return [];

    const question = { about: 'etcdData', host: host.name, directory } as const;
    return [{ subject: `pod/etcd-${nodeNameOf(host)} -n kube-system`, question }];
  });
}

export const explainReplacedData: Explainer<'etcdData'> = ({ host, directory }) => ({
  steps: [step(sentence('controlPlane.etcdRunning', { directory }), "sudo crictl ps --name '^etcd$'", 'Running', host)],
  cause: { text: sentence('controlPlane.earlierData', { directory }), where: [{ host, path: directory }] },
});
