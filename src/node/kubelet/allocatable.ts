// Computes Node Allocatable: the share of a node's capacity that is available to Pods. Mirrors
// cm/node_container_manager.

import { parseQuantity, Quantity } from '#kubernetes/apimachinery/quantity.ts';
import { getOwn } from '#lib/json.ts';
import type { HostState } from '#linux/host/index.ts';
import { getKubeletMapSetting } from './settings.ts';

/** The hard eviction thresholds that apply when none are configured. */
const defaultThresholds = { 'memory.available': '100Mi', 'nodefs.available': '10%', 'imagefs.available': '15%' };
const signals: Readonly<Record<string, string>> = {
  memory: 'memory.available',
  'ephemeral-storage': 'nodefs.available',
};

/** Resolves a threshold that is either a percentage of `whole`, such as `10%`, or an absolute quantity. */
export function resolveThreshold(text: string, whole: Quantity): Quantity {
  const percent = /^([\d.]+)%$/.exec(text)?.[1];
  return percent === undefined
    ? parseQuantity(text)
    : Quantity.of(BigInt(Math.ceil((whole.asNumber() * Number(percent)) / 100)), 'BinarySI');
}

/** The hard eviction thresholds, by eviction signal. */
export const evictionThresholdsOf = (host: HostState): Readonly<Record<string, string>> =>
  getKubeletMapSetting(host, 'eviction-hard', 'evictionHard', '<') ?? defaultThresholds;

/** What kube-reserved, system-reserved and the hard eviction threshold each take from a resource. */
function listReservations(host: HostState, name: string, whole: Quantity): Quantity[] {
  const reserved = [
    getKubeletMapSetting(host, 'kube-reserved', 'kubeReserved')?.[name],
    getKubeletMapSetting(host, 'system-reserved', 'systemReserved')?.[name],
  ];
  const free = evictionThresholdsOf(host)[getOwn(signals, name) ?? ''];
  return [
    ...reserved.flatMap((text) => (text === undefined ? [] : [parseQuantity(text)])),
    ...(free === undefined ? [] : [resolveThreshold(free, whole)]),
  ];
}

/** Capacity minus kube-reserved, system-reserved and the hard eviction thresholds. */
export function allocatableOf(host: HostState, capacity: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(capacity).map(([name, text]) => {
      const whole = parseQuantity(text);
      const taken = listReservations(host, name, whole);
      if (taken.length === 0) return [name, text];
      const left = taken.reduce((rest, each) => rest.sub(each), whole);
      return [name, (left.sign < 0 ? Quantity.of(0) : left).toString()];
    }),
  );
}

/** Formats a Quantity as Go's %v prints its struct. */
const formatQuantityStruct = (name: string, quantity: Quantity): string =>
  name === 'cpu'
    ? `{{${Math.round(quantity.asNumber() * 1000)} -3} {<nil>}  DecimalSI}`
    : `{{${quantity.value()} 0} {<nil>}  BinarySI}`;

/** The error with which the kubelet exits if more of a resource is reserved than the node has. */
export function validateNodeAllocatable(host: HostState): string | undefined {
  const { cpu, memory, ephemeralStorage } = host.facts;
  const errors = Object.entries({ cpu, memory, 'ephemeral-storage': ephemeralStorage }).flatMap(([name, text]) => {
    const whole = parseQuantity(text);
    const reserved = listReservations(host, name, whole).reduce((sum, each) => sum.add(each), Quantity.of(0));
    if (whole.sub(reserved).sign >= 0) return [];
    return `Resource "${name}" has a reservation of ${formatQuantityStruct(name, reserved)} but capacity of ${formatQuantityStruct(name, whole)}. Expected capacity >= reservation.`;
  });
  return errors.length > 0 ? `invalid Node Allocatable configuration. ${errors.join(' ')}` : undefined;
}
