// Tests that every command's --help lists the same flags, shorthands and defaults as real kubectl.
import { expect, test } from 'vitest';
import recorded from '#kubernetes/apis/facts/commands.json' with { type: 'json' };
import facts from '#kubernetes/apis/facts/kubectl.json' with { type: 'json' };
import { baselineRelease } from '#releases/index.ts';
import { createOfflineKubectl } from './offline.ts';

interface Flag {
  name: string;
  short?: string;
  default: string;
}

/** The flags were recorded from this release. */
const createRecordedKubectl = () => createOfflineKubectl({}, {}, false, baselineRelease);

const line = ({ name, short, default: text }: Flag): string => `    ${short ? `-${short}, ` : ''}--${name}=${text}:`;
const flagLines = (text: string): string[] => text.split('\n').filter((each) => each.startsWith('    -'));
const commands = Object.entries<{ usage: string[]; aliases?: string[]; subcommands?: string[]; flags?: Flag[] }>(
  recorded,
);

test.each(commands)('kubectl %s', (command, { usage, aliases, subcommands, flags }) => {
  const text = createRecordedKubectl().type(`${command} --help`);
  expect(flagLines(text)).toEqual((flags ?? []).map(line));
  expect(text).toContain(`Usage:\n  ${usage[0]}\n`);
  if (aliases) expect(text).toContain(`Aliases:\n${aliases.join(', ')}\n`);
  // Commands that only group subcommands usually have no examples.
  if (!subcommands) expect(text).toMatch(/\nExamples:\n {2}# /);
  for (const subcommand of subcommands ?? []) expect(text).toMatch(new RegExp(`^  ${subcommand} +\\S`, 'm'));
  expect(createRecordedKubectl().type(`help ${command}`)).toBe(text);
  expect(text).not.toContain('=> ');
});

test('examples follow the aliases, each preceded by a comment', () => {
  expect(createRecordedKubectl().type('create service clusterip --help').split('\n').slice(0, 9)).toEqual([
    'Create a ClusterIP Service.',
    '',
    'Examples:',
    '  # Forward port 80 to port 8080 of the Pods with the label app=site',
    '  kubectl create service clusterip site --tcp=80:8080',
    '  ',
    '  # Create a headless Service',
    '  kubectl create service clusterip site --clusterip=None',
    '',
  ]);
  expect(createRecordedKubectl().type('create ingress --help')).toMatch(
    /Aliases:\ningress, ing\n\nExamples:\n {2}# .*\n {2}kubectl create ingress .*\n {2}\n/,
  );
});

test('kubectl options lists the global flags', () => {
  expect(flagLines(createRecordedKubectl().type('options'))).toEqual(
    facts.globals.map((flag) => line(flag).replace('$HOME', '/home/me')),
  );
});

test('every flag has a description', () => {
  const bare = commands.flatMap(([command]) =>
    /:\n\t\n/.test(createRecordedKubectl().type(`${command} --help`)) ? [command] : [],
  );
  expect(bare).toEqual([]);
});
