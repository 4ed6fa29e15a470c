// The command line of check.mjs.
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { allShares, shareCount, shareOfCommit } from './tiers.mjs';

export const usage = `Usage: npm test -- [OPTION...] [WORD...]
       npm run proofs -- [OPTION...] [WORD...]
       npm run check

Each WORD selects the test files, labs, drills, faults, pages or recordings whose path contains it.

  --tiers LIST  The tiers to run, separated by commas: static, quick, ci, full.
                Default: quick for npm test, quick,ci for npm test with a WORD, and quick,ci,full for npm run proofs.
                The static tier is npm run check: the type checker, the linter and knip.
  --share N     Run only this share of the full tier: 1 to ${shareCount}, or "commit" for the share of the current commit.
  --shard I/N   Divide the test files into N parts and run part I. The static checks belong to part 1.
  --update      Write the snapshots of the selected tests again.
  --list        Print the selected tests without running them.`;

const tierNames = ['static', 'quick', 'ci', 'full'];

function parseShare(text) {
  if (text === 'commit') {
    const { status, stdout } = spawnSync('git', ['rev-list', '--count', 'HEAD'], { encoding: 'utf8' });
    if (status !== 0) throw new Error('--share commit needs a Git clone. Pass the number of a share instead.');
    return shareOfCommit(Number(stdout));
  }
  if (!allShares.includes(Number(text))) throw new Error(`--share must be from 1 to ${shareCount}, or "commit".`);
  return Number(text);
}

function parseShard(text) {
  const [index, count] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [];
  if (!(index >= 1 && index <= count)) throw new Error('--shard must be I/N, with I from 1 to N.');
  return { index, count };
}

/** `--proofs`, which the npm script of that name passes, changes the default tiers. */
export function parseCheckOptions(args) {
  const { values, positionals: words } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      proofs: { type: 'boolean' },
      tiers: { type: 'string' },
      share: { type: 'string' },
      shard: { type: 'string' },
      update: { type: 'boolean' },
      list: { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  const tiers = values.tiers?.split(',') ?? [
    ...(words.length > 0 ? ['quick', 'ci'] : ['quick']),
    ...(values.proofs ? ['ci', 'full'] : []),
  ];
  const unknown = tiers.find((tier) => !tierNames.includes(tier));
  if (unknown !== undefined) throw new Error(`Unknown tier "${unknown}". The tiers are ${tierNames.join(', ')}.`);
  if (values.share !== undefined && !tiers.includes('full')) throw new Error('--share needs the full tier.');
  const shares = values.share === undefined ? allShares : [parseShare(values.share)];
  const shard = parseShard(values.shard ?? '1/1');
  return {
    words,
    shard,
    hasStaticChecks: tiers.includes('static') && shard.index === 1,
    selection: {
      quick: tiers.includes('quick'),
      ci: tiers.includes('ci'),
      shares: tiers.includes('full') ? shares : [],
    },
    reportsLeftOut: words.length > 0 && values.tiers === undefined,
    isUpdating: values.update === true,
    isListing: values.list === true,
    isHelp: values.help === true,
  };
}
