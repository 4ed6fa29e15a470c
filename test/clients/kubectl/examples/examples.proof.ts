// Runs every --help example on a cluster that has the objects it refers to.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import examples from '#clients/kubectl/help/examples.json' with { type: 'json' };
import { copyClusterState } from '#cluster/copy.ts';
import type { ClusterState } from '#cluster/index.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { TerminalDriver } from '../../../terminalUser.ts';

const here = import.meta.dirname;
/** Matches commands that run until interrupted. */
const endless = / -f$|logs -f|--watch|port-forward|proxy|attach/;
/** Matches syntax for shells other than bash. */
const otherShellSyntax = / \| (?:source|Out-String.*)$/;
let initialState: ClusterState;

const statusOf = async (driver: TerminalDriver): Promise<string> =>
  (await driver.type('echo $?')).split('\n').at(-2) ?? '';

beforeAll(async () => {
  const driver = new TerminalDriver(initialClusterState('standard'));
  for (const name of readdirSync(here).filter((each) => /\.(?:yaml|sh)$/.test(each))) {
    await driver.type(`cat > ${name} <<'END'\n${readFileSync(join(here, name), 'utf8')}END`);
  }
  const screen = await driver.type('bash -e setup.sh');
  expect(await statusOf(driver), screen).toBe('0');
  initialState = driver.cluster.state;
}, 120_000);

for (const [command, paragraphs] of Object.entries(examples))
  test(`kubectl ${command} --help`, async () => {
    for (const lines of Object.values(paragraphs)) {
      const driver = new TerminalDriver(copyClusterState(initialState));
      const isEndless = endless.test(lines);
      const screen = await driver.type(lines.replace(otherShellSyntax, ''), {
        typed: ['exit'],
        ...(isEndless ? { interruptAfter: 1 } : {}),
      });
      const status = await statusOf(driver);
      expect.soft(isEndless && status === '130' ? '0' : status, screen).toBe('0');
    }
  });
