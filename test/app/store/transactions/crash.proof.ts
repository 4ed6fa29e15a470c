import { expect, it } from 'vitest';
import { actions, prepare, withHome } from './actions.ts';
import { crashEverywhere, type DirectoryImage } from './faultyDisk.ts';

const provedInCi = ['starting a lab', 'resetting a lab', 'switching to a new task', 'finishing an exam'];

for (const [name, arrange, act] of actions)
  it(`${name} is atomic if the process is killed`, { tags: provedInCi.includes(name) ? [] : ['nightly'] }, () => {
    const { image, inspect, expectRepeatable } = prepare(arrange, act);
    const outcomes: string[] = [];
    let lastOld = image;
    const check = (left: DirectoryImage): void => {
      outcomes.push(withHome(left, inspect));
      if (outcomes.at(-1) === 'old') lastOld = left;
    };
    withHome(image, (home) => crashEverywhere(home.path, () => act(home), check));
    expect(outcomes.join(' ')).toMatch(/^(old )+(new ?)+$/);
    withHome(lastOld, expectRepeatable);
  });
