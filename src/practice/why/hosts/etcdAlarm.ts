// Explains the NOSPACE alarm, during which etcd refuses writes.
import { findRunningInstance } from '#cluster/profiles/programs.ts';
import { nodeNameOf } from '#linux/host/index.ts';
import { printingError, sentence, step } from '../steps.ts';
import type { CommandTrace, Explainer, Question, Symptom, WhyContext } from '../types.ts';

const noSpaceAlarm = 1;
const pki = '/etc/kubernetes/pki/etcd';
const listAlarms = `sudo etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key alarm list`;

export function listAlarmSymptoms({ cluster: { state } }: WhyContext): Symptom[] {
  const isRaised = state.etcd.alarms?.some(({ alarm }) => alarm === noSpaceAlarm);
  const host = isRaised && findRunningInstance('etcd', state.hosts)?.host;
  return host
    ? [{ subject: `pod/etcd-${nodeNameOf(host)} -n kube-system`, question: { about: 'etcdAlarm', host: host.name } }]
    : [];
}

export const findAlarmFailure = ({ output, status }: CommandTrace, context: WhyContext): Question | undefined =>
  status && /database space exceeded|NOSPACE/.test(output) ? listAlarmSymptoms(context)[0]?.question : undefined;

export const explainEtcdAlarm: Explainer<'etcdAlarm'> = ({ host }) => ({
  steps: [printingError(step(sentence('controlPlane.alarm'), listAlarms, 'NOSPACE', host))],
  cause: {
    text: sentence('controlPlane.quotaExceeded'),
    where: [
      { text: sentence('controlPlane.etcdDatabase') },
      { host, path: '/etc/kubernetes/manifests/etcd.yaml', field: '--quota-backend-bytes' },
    ],
  },
});
