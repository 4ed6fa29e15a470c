// Formats sizes like the util-linux tools, and file system usage like those tools and df.

import type { MountEntry } from '../../../host/index.ts';
import { formatBusyboxSize } from './busyboxSize.ts';

/** Formats usage, such as `37%`, relative to the space available to all users. Returns a dash if there is no size. */
export const formatUsagePercent = ({ used = 0, available = 0 }: Pick<MountEntry, 'used' | 'available'>): string =>
  used + available === 0 ? '-' : `${Math.ceil((100 * used) / (used + available))}%`;

/** Formats KiB, such as `18.3G` or `5M`. */
export const formatUtilLinuxSize = (kib: number): string =>
  kib === 0 ? '0K' : formatBusyboxSize(kib).replace('.0', '');
