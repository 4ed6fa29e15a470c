// The registry of check kinds.

import { health } from '../incidents/health/check.ts';
import { absent } from './absent.ts';
import { authz } from './authz.ts';
import { converge } from './converge.ts';
import { dns } from './dns.ts';
import { file } from './file.ts';
import { history } from './history.ts';
import { host } from './host.ts';
import type { CheckKind } from './kind.ts';
import { object } from './object.ts';
import { output } from './output.ts';
import { probe } from './probe.ts';
import { reboot } from './reboot.ts';
import { safeguards } from './safeguards/index.ts';
import { script } from './script.ts';
import { unchanged } from './unchanged.ts';

// biome-ignore lint/suspicious/noExplicitAny: each kind has a different spec type
export const checkKinds: readonly CheckKind<any>[] = [
  object,
  absent,
  unchanged,
  authz,
  file,
  output,
  converge,
  probe,
  dns,
  host,
  reboot,
  history,
  script,
];

export function getCheckKind(name: string): CheckKind {
  const found = [...checkKinds, health, safeguards].find(({ kind }) => kind === name);
  if (!found) throw new Error(`there is no check of kind ${name}`);
  return found;
}
