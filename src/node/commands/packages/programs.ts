// Programs that exist on a host only after their package has been installed.
import { explainMissingProgram, formatLimitNotice } from '#lib/unsimulated/index.ts';
import { deriveCall, type ShellCommand, syncCommand, tools } from '#linux/shell/index.ts';
import { mongosh } from '../../containers/index.ts';
import { cfssl, cfsslCertinfo, cfssljson } from '../cfssl/index.ts';
import { docker } from '../docker.ts';
import { easyrsa } from '../easyrsa.ts';
import { installable } from './catalog.ts';

const simulated: Readonly<Record<string, ShellCommand>> = {
  cfssl,
  'cfssl-certinfo': cfsslCertinfo,
  cfssljson,
  colordiff: (call) => tools.diff(deriveCall(call, { name: 'diff' })),
  docker,
  easyrsa,
  mongosh: (call) => mongosh(call),
};

/** Installing such a package succeeds, so that a guide can be followed. Running its program reports the limitation. */
const notSimulated = syncCommand(({ name, err }) => {
  err.push(explainMissingProgram(name) ?? formatLimitNotice(name));
  return 1;
});

let programsByName: Readonly<Record<string, ShellCommand>> | undefined;

export function packagedPrograms(): Readonly<Record<string, ShellCommand>> {
  programsByName ??= Object.fromEntries(
    installable
      .flatMap(([, , , programs]) => programs.split(' ').filter(Boolean))
      .map((name) => [name, simulated[name] ?? notSimulated]),
  );
  return programsByName;
}

/** Whether a program can be installed, but only reports that it is not simulated. */
export const isPlaceholderProgram = (name: string): boolean => packagedPrograms()[name] === notSimulated;
