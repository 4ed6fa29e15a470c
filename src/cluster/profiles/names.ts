// The cluster profiles by name. To add one, create its data file and list it here.

import { previousRelease, type Release } from '#releases/index.ts';
import { bare } from './bare.ts';
import { gateway } from './gateway.ts';
import { gw } from './gw.ts';
import { ha } from './ha.ts';
import { ing } from './ing.ts';
import { kubeadm } from './kubeadm.ts';
import { nocni } from './nocni.ts';
import { old } from './old.ts';
import { plain } from './plain.ts';
import { playground1, playground2 } from './playground.ts';
import type { ClusterProfile } from './profile.ts';
import { solo } from './solo.ts';
import { standard } from './standard.ts';

export const profiles = {
  standard,
  gw,
  ing,
  kubeadm,
  gateway,
  ha,
  solo,
  old,
  nocni,
  bare,
  plain,
  playground1,
  playground2,
};

export type ProfileName = keyof typeof profiles;

export const profileNames = Object.keys(profiles) as ProfileName[];

/** Returns a profile for the selected release. */
export function resolveProfile(name: ProfileName, selected: Release): ClusterProfile {
  const profile: ClusterProfile = profiles[name];
  return { ...profile, release: profile.isOutdated ? previousRelease(selected) : selected };
}

/** New hostnames, keyed by the names in a profile. */
export type Hostnames = Readonly<Record<string, string>>;

/** Lists the hostnames of a profile, starting with the first control plane node. */
export function listProfileHosts(name: ProfileName): string[] {
  const { nodes, blank = [], balancer }: ClusterProfile = profiles[name];
  return [...nodes, ...blank, ...(balancer ? [balancer] : [])].map((host) => host.name);
}
