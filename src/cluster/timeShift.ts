// Shifts a saved cluster in time so that it appears to have been created later.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { klogTime } from '#lib/go/klog.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { detachedSignature } from '#lib/pki/x509.ts';
import type { Instant } from '#lib/sim/index.ts';
import { textAfterLast, textBefore } from '#lib/strings.ts';
import { type CertificateReplacer, createCertificateReplacer } from './certificates.ts';
import { createProfilePki } from './profiles/index.ts';
import { profiles } from './profiles/names.ts';
import type { ClusterState } from './state.ts';

const hour = 3_600_000;
/** Timestamps within this window around the time of a new cluster belong to the cluster and are shifted. */
const shiftWindow = { before: 2 * hour, after: 48 * hour };

/** A new cluster, before any setup ran on it. */
export interface ClusterOrigin {
  at: Instant;
  /** When its hosts booted and its certificates were issued. */
  bootedAt: Instant;
}

export const originOf = ({ sim, hosts }: ClusterState): ClusterOrigin => ({
  at: sim.now,
  bootedAt: hosts[0]?.bootedAt ?? sim.now,
});

export const isNearOrigin = (createdAt: Instant, at: number): boolean =>
  at > createdAt - shiftWindow.before && at < createdAt + shiftWindow.after;

/** Shifts every timestamp in a JSON string forward by `span`, both formatted dates and epoch milliseconds. */
export function shiftTimestamps(text: string, createdAt: Instant, span: number): string {
  const isInWindow = (at: number): boolean => isNearOrigin(createdAt, at);
  const dayLater = (day: string): string =>
    new Date(Date.parse(day) + (createdAt % (24 * hour)) + span).toISOString().slice(0, 10);
  const shift = (at: number): string => new Date(at + span).toISOString().slice(0, 19);
  const shiftDate = memoizeByText((time: string) => {
    const at = Date.parse(`${time}Z`);
    return isInWindow(at) ? shift(at) : time;
  });
  const year = new Date(createdAt).getUTCFullYear();
  const shiftKlogTime = memoizeByText((stamp: string) => {
    const date = `${stamp.slice(1, 3)}-${stamp.slice(3, 5)}T${stamp.slice(6)}Z`;
    const at = [year - 1, year, year + 1].map((of) => Date.parse(`${of}-${date}`)).find(isInWindow);
    return at === undefined ? stamp : stamp[0] + klogTime(at + span);
  });

  // A queued reconcile or the exit of a program can be years ahead.
  const isTime = (at: number, index: number, whole: string): boolean =>
    isInWindow(at) || (at > createdAt && whole.endsWith('"at":', index));
  // No pattern starts with a lookbehind, which V8 would have to try at every character.
  return text
    .replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?=[.Z])/g, (time) => shiftDate(time))
    .replace(/[IWEF]\d{4} \d\d:\d\d:\d\d\.\d{3}(?=\d{3} )(?<=(?:"|\\n|err F ).{18})/g, (stamp) => shiftKlogTime(stamp))
    .replace(/"since":"(\d{4}-\d\d-\d\d)"/g, (_, day) => `"since":"${dayLater(day)}"`)
    .replace(/kubelet-client-(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)(?=\.pem)/g, (_, day, hour, minute, second) => {
      const time = shift(Date.parse(`${day}T${hour}:${minute}:${second}Z`));
      return `kubelet-client-${time.replace(/[T:]/g, '-')}`;
    })
    .replace(/1\d{12}(?![\w.])(?<![\w.].{13})/g, (number, index: number, whole: string) =>
      isTime(Number(number), index, whole) ? String(Number(number) + span) : number,
    );
}

/**
 * Extends `renewed` to also replace the bootstrap token signatures in cluster-info, which change with the CA
 * certificate.
 */
function withResignedClusterInfo({ etcd, profile }: ClusterState, renewed: CertificateReplacer): CertificateReplacer {
  const info = etcd.keys['/registry/configmaps/kube-public/cluster-info']?.value as KubeObject | undefined;
  const text = info?.data?.kubeconfig;
  const pairs =
    text === undefined
      ? []
      : profiles[profile].tokens.map((token): [string, string] => {
          const id = textBefore(token, '.');
          const secret = textAfterLast(token, '.');
          return [detachedSignature(text, id, secret), detachedSignature(renewed(text), id, secret)];
        });
  return (line) => pairs.reduce((known, [before, now]) => known.replaceAll(before, now), renewed(line));
}

/**
 * Returns the lines of a saved cluster as if it had been created at `now`. `state` is the parsed form of those lines.
 * If a setup has run on the cluster, pass its `origin`, and call `canShiftExactly` first.
 */
export function timeShiftSavedCluster(
  lines: readonly string[],
  state: ClusterState,
  now: Instant,
  origin = originOf(state),
): string[] {
  const { seed, profile, pki, hostnames } = state;
  const span = Math.floor((now - origin.at) / 1000) * 1000;
  const renewed = withResignedClusterInfo(
    state,
    createCertificateReplacer(pki, createProfilePki(seed, origin.bootedAt + span, profile, hostnames)) ??
      ((text) => text),
  );
  return renewed(shiftTimestamps(lines.join('\n'), origin.at, span)).split('\n');
}
