// Images of other programming languages. Their compilers and interpreters do little more than print their version.
import { type ShellCommand, syncCommand } from '#linux/shell/index.ts';
import { worldOf } from '../shell/tools/common.ts';
import { anyVersionTags, type Image, missingFromDebianSlim, resolveImageVersion } from './image.ts';
import { runNode } from './nodeJs.ts';

const defineDebianImage = (
  repositories: Image['repositories'],
  commands: Image['commands'],
  rest: Partial<Image> = {},
): Image => ({
  repositories,
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim.filter((tool) => tool !== 'wget'),
  has: ['curl'],
  command: ['bash'],
  commands,
  ...rest,
});

/**
 * Creates a command that prints its version if the first argument is one of `words`, and otherwise delegates to `rest`.
 */
const withVersionFlag = (
  releases: readonly string[],
  words: readonly string[],
  text: (version: string) => string,
  rest: ShellCommand,
): ShellCommand =>
  function* (call) {
    if (!words.includes(call.args[0] ?? '')) return yield* rest(call);
    call.out.push(`${text(resolveImageVersion(worldOf(call).start.image, releases))}\n`);
    return 0;
  };

/**
 * Creates a command that prints an error derived from its arguments and exits with 1, or succeeds if the message is
 * empty.
 */
const failWith = (text: (args: readonly string[]) => string): ShellCommand =>
  syncCommand(({ args, err }) => {
    const message = text(args);
    if (message) err.push(`${message}\n`);
    return message ? 1 : 0;
  });

const goVersions = ['1.25.4', '1.24.10', '1.23.12', '1.22.12', '1.21.13', '1.20.14', '1.19.13', '1.18.10'];

export const golang = defineDebianImage(
  {
    golang: {
      tags: /^(latest|1(\.\d+){0,2})$/,
      distributions: ['alpine', 'debian'],
      megabytes: 298,
    },
  },
  {
    go: withVersionFlag(
      goVersions,
      ['version'],
      (version) => `go version go${version} linux/amd64`,
      failWith(([what]) =>
        what === undefined
          ? 'Go is a tool for managing Go source code.'
          : `go: go.mod file not found in current directory or any parent directory; see 'go help modules'`,
      ),
    ),
  },
  { directory: '/go' },
);

const nodeVersions = [
  '25.2.1',
  '24.11.1',
  '22.21.1',
  '20.19.6',
  '18.20.8',
  '16.20.2',
  '14.21.3',
  '12.22.12',
  '10.24.1',
];
export const node = defineDebianImage(
  {
    node: {
      tags: /^(latest|lts|slim|current|hydrogen|iron|jod|krypton|\d\d?(\.\d+){0,2})(-slim)?$/,
      distributions: ['alpine', 'debian'],
      megabytes: 55,
    },
  },
  {
    node: withVersionFlag(nodeVersions, ['-v', '--version'], (version) => `v${version}`, runNode),
    npm: withVersionFlag(
      ['11.6.2'],
      ['-v', '--version'],
      () => '11.6.2',
      failWith(() => ''),
    ),
  },
  { entrypoint: ['docker-entrypoint.sh'], command: ['node'], takesWords: true },
);

/** Computes the first `count` digits of pi with Machin's formula, rounding the last digit to nearest. */
function digitsOfPi(count: number): string {
  const unit = 10n ** BigInt(count + 10);
  const arctangent = (x: bigint): bigint => {
    let sum = unit / x;
    let term = unit / x;
    for (let n = 3n, sign = -1n; term !== 0n; n += 2n, sign = -sign) {
      term /= x * x;
      sum += (sign * term) / n;
    }
    return sum;
  };
  const pi = 4n * (4n * arctangent(5n) - arctangent(239n));
  const text = String(pi).slice(0, count);
  const isUp = Number(String(pi)[count]) >= 5;
  const rounded = isUp ? String(BigInt(text) + 1n) : text;
  return `${rounded[0]}.${rounded.slice(1)}`;
}

/** Simulates `perl -e 'print ...'` and the pi Job from the Kubernetes documentation. */
const perlRun: ShellCommand = function* (call) {
  const { args, out } = call;
  const text = args.at(-1) ?? '';
  const count = /\bbpi\((\d+)\)/.exec(text)?.[1];
  if (count !== undefined) {
    yield { for: 'instant', at: call.shell.machine.now() + Number(count) * 2 };
    out.push(`${digitsOfPi(Number(count))}\n`);
  } else
    for (const [, message = ''] of text.matchAll(/\b(?:print|say)\s*\(?\s*["']((?:[^"'\\]|\\.)*)["']/g))
      out.push(`${message.replaceAll('\\n', '\n')}${/^-\w*l/.test(args[0] ?? '') ? '\n' : ''}`);
  return 0;
};
const perlVersions = ['5.42.0', '5.40.3', '5.38.5', '5.36.3', '5.34.3', '5.32.1', '5.30.3'];
export const perl = defineDebianImage(
  { perl: { tags: anyVersionTags, distributions: ['debian'], megabytes: 360 } },
  {
    perl: withVersionFlag(
      perlVersions,
      ['-v', '--version'],
      (version) =>
        `\nThis is perl 5, version ${version.split('.')[1]}, subversion ${version.split('.')[2]} (v${version}) built for x86_64-linux-gnu\n`,
      perlRun,
    ),
  },
  { command: ['perl', '-de0'] },
);

export const distrolessNode: Image = {
  repositories: Object.fromEntries(
    ['nodejs18-debian11', 'nodejs20-debian11', 'nodejs20-debian12', 'nodejs22-debian12'].map((name) => [
      `gcr.io/distroless/${name}`,
      { tags: /^(latest|nonroot|debug)$/, megabytes: 48 },
    ]),
  ),
  system: 'scratch',
  entrypoint: ['/nodejs/bin/node'],
  commands: { '/nodejs/bin/node': runNode },
};

const jdkVersions = ['25.0.1', '21.0.9', '17.0.17', '11.0.29', '8.0.472'];
const jdkTags =
  /^(latest|\d+(\.\d+){0,2})(-(jdk|jre|slim|alpine|bookworm|bullseye|jammy|noble|oraclelinux\d|ubi\d+))*$/;
export const java = defineDebianImage(
  {
    openjdk: { tags: jdkTags, distributions: ['alpine', 'debian', 'ubuntu', 'oracle'], megabytes: 230 },
    'eclipse-temurin': { tags: jdkTags, distributions: ['alpine', 'debian', 'ubuntu', 'oracle'], megabytes: 150 },
  },
  {
    java: withVersionFlag(
      jdkVersions,
      ['-version', '--version'],
      (version) => `openjdk ${version} 2025-10-21`,
      failWith(([file]) => `Error: Could not find or load main class ${file ?? ''}`),
    ),
  },
);

export const ruby = defineDebianImage(
  {
    ruby: {
      tags: /^(latest|slim|\d+(\.\d+){0,2})(-slim)?$/,
      distributions: ['alpine', 'debian'],
      megabytes: 380,
    },
  },
  {
    ruby: withVersionFlag(
      ['3.4.7', '3.3.10', '3.2.9', '3.1.7', '2.7.8'],
      ['-v', '--version'],
      (version) => `ruby ${version} [x86_64-linux]`,
      failWith(([file]) => (file === undefined ? '' : `ruby: No such file or directory -- ${file} (LoadError)`)),
    ),
  },
);
