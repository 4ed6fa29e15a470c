// The BusyBox image: a shell and basic utilities.
import type { Image } from './image.ts';

const tags = /^(latest|stable|unstable|glibc|musl|uclibc|1(\.[2-4]\d(\.\d+)?)?)(-(glibc|musl|uclibc))?$/;

export const busybox: Image = {
  repositories: {
    busybox: { tags, megabytes: 2.2 },
    'registry.k8s.io/e2e-test-images/busybox': { tags: /^1\.\d+(\.\d+)?-\d+$/, megabytes: 0.7 },
  },
  system: 'busybox',
  command: ['sh'],
  variant: (tag) => (/^1\.(1\d|2[0-8])(\.|-|$)/.test(tag) ? { oldNslookup: true } : {}),
};

/** Even the latest tag of this copy is older than BusyBox 1.29. */
export const kubernetesBusybox: Image = {
  ...busybox,
  repositories: { 'registry.k8s.io/busybox': { tags: /^(latest|1\.(24|27|27\.2))$/, megabytes: 0.7 } },
  oldNslookup: true,
};

/** BusyBox images that include curl. */
export const busyboxCurl: Image = {
  ...busybox,
  repositories: {
    'radial/busyboxplus': { tags: /^(latest|base|curl|git)$/, megabytes: 4.2 },
    'yauritux/busybox-curl': { tags: /^latest$/, megabytes: 8 },
    'odise/busybox-curl': { tags: /^latest$/, megabytes: 4 },
  },
  has: ['curl'],
};
