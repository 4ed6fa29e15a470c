// Explains why etcdctl could not connect to etcd.
import { findRunningInstance } from '#cluster/profiles/programs.ts';
import type { EtcdDialError } from '#lib/effects.ts';
import { inCommand } from '../input/proposals.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, CommandTrace, WhyContext } from '../types.ts';

const manifest = '/etc/kubernetes/manifests/etcd.yaml';
const showFlags = `sudo grep -E -e '--(listen-client-urls|cert-file|key-file|trusted-ca-file)' ${manifest}`;

export const findEtcdDialError = ({ status, effects }: CommandTrace): EtcdDialError | undefined =>
  status !== 0 || effects?.error ? effects?.dialError : undefined;

export function explainEtcdDialError({ endpoint, reason, text }: EtcdDialError, { cluster }: WhyContext): Answer {
  const host = findRunningInstance('etcd', cluster.state.hosts)?.host.name;
  if (!host) return { steps: [], next: { about: 'apiServer', host: 'base' } };

  return {
    steps: [step(sentence('etcdClient.settings', { host }), showFlags, '--listen-client-urls', host)],
    cause: {
      text: sentence(`etcdClient.${reason}`, { endpoint, message: text.replace(/^transport: [^:]+: /, '') }),
      where: [inCommand],
    },
  };
}
