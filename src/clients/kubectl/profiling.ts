// --profile: writes a profile of kubectl in the format of `go tool pprof`. It has no samples, because the simulated
// kubectl uses no time or memory.
import { encodeBytesField, encodeVarintField } from '#kubernetes/apis/protobuf.ts';
import { CommandError, type KubectlCall } from './call.ts';

type SampleTypes = readonly (readonly [type: string, unit: string])[];

const contentions: SampleTypes = [
  ['contentions', 'count'],
  ['delay', 'nanoseconds'],
];
const memory: SampleTypes = [
  ['alloc_objects', 'count'],
  ['alloc_space', 'bytes'],
  ['inuse_objects', 'count'],
  ['inuse_space', 'bytes'],
];

const profiles = new Map<string, SampleTypes>([
  [
    'cpu',
    [
      ['samples', 'count'],
      ['cpu', 'nanoseconds'],
    ],
  ],
  ['heap', memory],
  ['allocs', memory],
  ['goroutine', [['goroutine', 'count']]],
  ['threadcreate', [['threadcreate', 'count']]],
  ['block', contentions],
  ['mutex', contentions],
]);

/**
 * Encodes a `Profile` message (github.com/google/pprof, profile.proto) with only the sample types, string table and
 * timestamp.
 */
function encodeProfile(sampleTypes: SampleTypes, now: number): string {
  const stringTable = ['', ...sampleTypes.flat()];
  const types = sampleTypes.map(([type, unit]) =>
    encodeBytesField(
      1,
      encodeVarintField(1, stringTable.indexOf(type)) + encodeVarintField(2, stringTable.indexOf(unit)),
    ),
  );
  return [...types, ...stringTable.map((text) => encodeBytesField(6, text)), encodeVarintField(9, now * 1e6)].join('');
}

const traceHeader = 'go 1.26 trace\0\0\0';

/**
 * Starts the profile that --profile names. Returns a function that writes the file, to be called when the command
 * succeeds.
 */
export function startProfile({ flags, environment }: KubectlCall): () => void {
  const name = flags.isGlobal('profile') ? flags.string('profile') : 'none';
  if (name === 'none') return () => {};

  const sampleTypes = profiles.get(name);
  if (!sampleTypes && name !== 'trace') throw new CommandError(`unknown profile '${name}'`);

  const path = flags.string('profile-output');
  const write = (content: string): void => {
    const { files } = environment;
    if (files.writeBytes) files.writeBytes(path, Buffer.from(content, 'latin1'));
    else files.writeFile(path, content);
  };

  // These two profiles are streamed, so their file is created at the start.
  if (name === 'cpu' || name === 'trace') write('');
  return () => write(sampleTypes ? encodeProfile(sampleTypes, environment.now()) : traceHeader);
}
